using Confluent.Kafka;
using Confluent.Kafka.Admin;
using GitOpsKafka.Clients.Kafka.Connections;
using GitOpsKafka.Clients.Kafka.Protocol;

namespace GitOpsKafka.Tests.Integration;

/// <summary>Tests SASL authentication against a real broker.</summary>
public sealed class SaslTests
{
    private const string User = "anna=1,2";
    private const string Password = "pencil, with = and €";

    [SkippableFact]
    public async Task Only_the_correct_password_authenticates_with_each_mechanism()
    {
        Skip.If(TestDependencies.Current.KafkaSkipReason is not null, TestDependencies.Current.KafkaSkipReason);
        using var port = LoopbackPort.Reserve();
        await using var broker = await KafkaBroker.FormatNewAsync(default);
        await BrokerListeners.AddAsync(
            broker,
            "SASL",
            port,
            "SASL_PLAINTEXT",
            "sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256,SCRAM-SHA-512",
            "plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required "
                + $"\"user_{User}\"=\"{Password.Replace("€", "\\u20ac", StringComparison.Ordinal)}\";",
            "scram-sha-256.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;",
            "scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;"
        );
        await CreateScramCredentialsAsync(broker);

        foreach (var mechanism in new[] { SaslSettings.Plain, SaslSettings.ScramSha256, SaslSettings.ScramSha512 })
        {
            await Eventually.TrueAsync(
                () =>
                    CanAuthenticateAsync(
                        port,
                        new SaslSettings.UserPassword(mechanism, User, new SensitiveText(Password))
                    ),
                $"authentication with {mechanism} to succeed"
            );
            var failure = await Assert.ThrowsAsync<ServerApiException>(() =>
                QueryVersionsAsync(port, new SaslSettings.UserPassword(mechanism, User, new SensitiveText("another")))
            );
            Assert.False(failure.IsRejection);
            Assert.Equal(ErrorCode.SaslAuthenticationFailed, (ErrorCode?)failure.Code);
        }

        await Assert.ThrowsAsync<ServerApiException>(() => QueryVersionsAsync(port, null));
    }

    private static async Task CreateScramCredentialsAsync(KafkaBroker broker)
    {
        using var admin = new AdminClientBuilder(
            new AdminClientConfig { BootstrapServers = broker.BootstrapServers }
        ).Build();
        // Kafka allows only one alteration per user in a request.
        foreach (var mechanism in new[] { ScramMechanism.ScramSha256, ScramMechanism.ScramSha512 })
        {
            var info = new ScramCredentialInfo { Mechanism = mechanism, Iterations = 8192 };
            await admin.AlterUserScramCredentialsAsync([
                new UserScramCredentialUpsertion
                {
                    User = User,
                    ScramCredentialInfo = info,
                    Password = Encoding.UTF8.GetBytes(Password),
                },
            ]);
        }
    }

    private static async Task<bool> CanAuthenticateAsync(LoopbackPort port, SaslSettings credentials)
    {
        try
        {
            return (await QueryVersionsAsync(port, credentials)).Requests.ContainsKey(ApiKey.ApiVersions);
        }
        catch (ServerApiException exception) when (!exception.IsRejection)
        {
            return false; // The broker may not have loaded the user yet.
        }
    }

    private static Task<BrokerVersions> QueryVersionsAsync(LoopbackPort port, SaslSettings? credentials) =>
        new BrokerCalls(
            new ClientSecurity(new ResolvedConnection(port.Address, Sasl: credentials), TimeProvider.System),
            TimeSpan.FromSeconds(5)
        ).RequestAsync(new BrokerView(1, LoopbackPort.Host, port.Number, null), ApiVersionsMessage.Request, default);
}
