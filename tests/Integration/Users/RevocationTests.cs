using Confluent.Kafka;
using Confluent.Kafka.Admin;
using GitOpsKafka.Clients.Kafka.Admin;

namespace GitOpsKafka.Tests.Integration.Users;

/// <summary>Revokes access on a real broker, while librdkafka produces over open connections.</summary>
public sealed class RevocationTests
{
    private const string Topic = RotationCluster.Topic;
    private const string Leaked = "pencil";
    private const int SessionMs = 4000;

    /// <summary>The time in which a broker applies a change of its metadata.</summary>
    private const int PropagationMs = 1000;

    [SkippableFact]
    public async Task Worker_ends_the_open_connections_of_a_removed_user_and_of_a_rotated_credential()
    {
        Skip.If(TestDependencies.Current.KafkaSkipReason is not null, TestDependencies.Current.KafkaSkipReason);
        await using var cluster = new RotationCluster { SessionMs = SessionMs };
        await cluster.StartAsync(TestDependencies.Current.KafkaDistributions[^1], brokerCount: 1);

        await Task.WhenAll(RevokeAsync(cluster, "scram-sha-512"), RevokeAsync(cluster, "mtls"));
    }

    [SkippableFact]
    public async Task Rotation_and_removal_end_the_open_connections_of_every_mechanism()
    {
        Skip.If(TestDependencies.Current.KafkaSkipReason is not null, TestDependencies.Current.KafkaSkipReason);
        using var port = LoopbackPort.Reserve();
        using var endlessPort = LoopbackPort.Reserve();
        await using var broker = await KafkaBroker.FormatNewAsync(default);
        await File.AppendAllLinesAsync(broker.SettingsFile, [$"connections.max.reauth.ms={SessionMs}"]);
        await BrokerListeners.ConfigureAsync(
            broker,
            "ENDLESS",
            endlessPort,
            "SASL_PLAINTEXT",
            "sasl.enabled.mechanisms=SCRAM-SHA-512",
            "scram-sha-512.connections.max.reauth.ms=0",
            "scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;"
        );
        await BrokerListeners.AddAsync(
            broker,
            "SASL",
            port,
            "SASL_PLAINTEXT",
            "sasl.enabled.mechanisms=SCRAM-SHA-256,SCRAM-SHA-512",
            "scram-sha-256.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;",
            "scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;"
        );
        using var admin = new KafkaAdmin(broker.BootstrapServers, TimeSpan.FromSeconds(30));
        await admin.CreateTopicAsync(Topic, 1, 1, new Dictionary<string, string>(), default);
        await SetPasswordsAsync(broker, ScramMechanism.ScramSha256, "rotated", "removed", "adopted");
        await SetPasswordsAsync(broker, ScramMechanism.ScramSha512, "rotated", "removed");
        using var rotated256 = await ConnectAsync(port, "rotated", SaslMechanism.ScramSha256);
        using var rotated512 = await ConnectAsync(port, "rotated", SaslMechanism.ScramSha512);
        using var removed256 = await ConnectAsync(port, "removed", SaslMechanism.ScramSha256);
        using var removed512 = await ConnectAsync(port, "removed", SaslMechanism.ScramSha512);
        using var adopted256 = await ConnectAsync(port, "adopted", SaslMechanism.ScramSha256);
        using var endless = await ConnectAsync(endlessPort, "removed", SaslMechanism.ScramSha512);

        await admin.SetPasswordAsync("rotated", new Password("crayon"), 4097, default);
        await admin.RemovePasswordAsync("removed", default);
        await admin.SetPasswordAsync("adopted", new Password("crayon"), 4096, default);
        await Task.Delay(SessionMs + PropagationMs);

        var results = await Task.WhenAll(new[] { rotated256, rotated512, removed256, removed512 }.Select(TrySendAsync));
        Assert.Equal([false, false, false, false], results);
        // With Kafka's default, the session outlives its password.
        Assert.True(await TrySendAsync(endless));
        await Eventually.TrueAsync(() => TrySendAsync(adopted256), "a password that nothing replaced to keep working");
        using var successor = await ConnectAsync(port, "rotated", SaslMechanism.ScramSha512, "crayon");
    }

    private static async Task RevokeAsync(RotationCluster cluster, string type)
    {
        foreach (var user in (string[])["removed", "rotated", "kept"])
            await cluster.CommitUserAsync($"{user}-{type}", type, gracePeriod: null);
        using var removed = await ConnectAsync(cluster, $"removed-{type}");
        using var rotated = await ConnectAsync(cluster, $"rotated-{type}");
        using var kept = await ConnectAsync(cluster, $"kept-{type}");

        await cluster.RemoveUserAsync($"removed-{type}");
        await cluster.RequestRotationAsync($"rotated-{type}", "leak");
        await cluster.CommitUserAsync($"rotated-{type}", type, gracePeriod: null);
        await Task.Delay(SessionMs + PropagationMs);

        using var successor = await ConnectAsync(cluster, $"rotated-{type}");
        var results = await Task.WhenAll(new[] { removed, rotated, kept }.Select(TrySendAsync));
        Assert.Equal([false, false, true], results);
    }

    private static async Task SetPasswordsAsync(KafkaBroker broker, ScramMechanism mechanism, params string[] users)
    {
        using var admin = new AdminClientBuilder(
            new AdminClientConfig { BootstrapServers = broker.BootstrapServers }
        ).Build();
        await admin.AlterUserScramCredentialsAsync(
            users.Select(user => new UserScramCredentialUpsertion
            {
                User = user,
                ScramCredentialInfo = new ScramCredentialInfo { Mechanism = mechanism, Iterations = 4096 },
                Password = Encoding.UTF8.GetBytes(Leaked),
            })
        );
    }

    private static async Task<IProducer<Null, string>> ConnectAsync(RotationCluster cluster, string user) =>
        await ConnectAsync(ReconnectingClient.ConfigOf(cluster, await cluster.ReadSecretAsync(user)), user);

    private static Task<IProducer<Null, string>> ConnectAsync(
        LoopbackPort port,
        string user,
        SaslMechanism mechanism,
        string password = Leaked
    )
    {
        var config = new ProducerConfig
        {
            BootstrapServers = port.Address,
            SecurityProtocol = SecurityProtocol.SaslPlaintext,
            SaslMechanism = mechanism,
            SaslUsername = user,
            SaslPassword = password,
        };
        return ConnectAsync(config, $"{user} with {mechanism}");
    }

    /// <summary>Returns a producer that has written a record.</summary>
    private static async Task<IProducer<Null, string>> ConnectAsync(ProducerConfig config, string client)
    {
        config.MessageTimeoutMs = 6000;
        var producer = new ProducerBuilder<Null, string>(config).SetLogHandler(static (_, _) => { }).Build();
        await Eventually.TrueAsync(() => TrySendAsync(producer), $"a write of {client}");
        return producer;
    }

    private static async Task<bool> TrySendAsync(IProducer<Null, string> producer)
    {
        try
        {
            await producer.ProduceAsync(Topic, new Message<Null, string> { Value = "order" });
            return true;
        }
        catch (ProduceException<Null, string>)
        {
            return false;
        }
    }
}
