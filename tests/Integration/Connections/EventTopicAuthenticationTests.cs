using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Clients.Kafka.Connections;
using GitOpsKafka.Tests.Integration.Bus;

namespace GitOpsKafka.Tests.Integration.Connections;

/// <summary>Tests the event topic on a real broker with each kind of authentication, and with new credentials.</summary>
public sealed class EventTopicAuthenticationTests(ITestOutputHelper output)
{
    /// <summary>Kafka otherwise keeps a connection open after its password has changed.</summary>
    private static readonly Dictionary<string, string> ShortSessions = new() { ["connections.max.reauth.ms"] = "2000" };

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task New_password_is_loaded_without_a_restart_and_no_event_is_lost()
    {
        await using var kafka = await SecuredKafka.StartAsync(settings: ShortSessions);
        await using var host = Configure(kafka, SecuredListener.ScramSha512);
        await host.StartAsync(kafka.Address(SecuredListener.ScramSha512), "events");

        await AssertRotationAsync(
            host,
            () => kafka.SetScramPasswordAsync(SecuredKafka.Admin, "crayon"),
            () => host.SetProperty("sasl.password", "crayon")
        );
    }

    [SkippableTheory]
    [Trait("Category", "Soak")]
    [InlineData("3.9.2")]
    [InlineData("4.3.1")]
    public async Task Events_are_published_consumed_and_audited_with_each_mechanism(string version)
    {
        await using var kafka = await SecuredKafka.StartAsync(version);
        foreach (var listener in Enum.GetValues<SecuredListener>())
        {
            await using var host = Configure(kafka, listener);
            await host.StartAsync(kafka.Address(listener), $"events-{listener}");
            await host.PublishAsync();
            await host.AssertAllDeliveredAsync();

            var audit = await AuditAsync(kafka.WriteJavaProperties(listener), $"events-{listener}");
            Assert.Contains("orders-1", audit.EnsureSuccess().Output, StringComparison.Ordinal);
        }

        var file = kafka.WriteJavaProperties(SecuredListener.Plain, "unknown");
        var denied = await AuditAsync(file, "events-Plain");
        Assert.Contains("Invalid username or password", denied.Error, StringComparison.Ordinal);
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task New_client_secret_and_new_certificate_are_loaded_without_a_restart()
    {
        await using var kafka = await SecuredKafka.StartAsync();
        // With shorter tokens, librdkafka can reauthenticate twice within a second, which Kafka rejects.
        kafka.Issuer.Lifetime = TimeSpan.FromSeconds(25);
        await using var oauth = Configure(kafka, SecuredListener.OAuth);
        await oauth.StartAsync(kafka.Address(SecuredListener.OAuth), "events-oauth");
        await oauth.PublishAsync();
        await Eventually.TrueAsync(
            () => Task.FromResult(kafka.Issuer.Requests.Count > 4),
            "two token refreshes",
            TestPublisher.Timeout
        );
        Assert.Null(oauth.Log.Find("authentication failed"));
        await AssertRotationAsync(
            oauth,
            () => Task.Run(() => kafka.Issuer.SetClient(SecuredKafka.Admin, "crayon")),
            () => oauth.SetProperty("sasl.oauthbearer.client.secret", "crayon")
        );

        await using var mtls = Configure(kafka, SecuredListener.Mtls);
        using var otherCa = new CertificateAuthority("other");
        WriteCertificate(mtls, otherCa);
        await mtls.StartAsync(kafka.Address(SecuredListener.Mtls), "events-mtls");
        await mtls.PublishAsync();
        await WaitForRejectionAsync(mtls);
        WriteCertificate(mtls, kafka.Ca);
        await mtls.AssertAllDeliveredAsync();
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Both_clients_sign_their_tokens_for_MSK()
    {
        using var folder = new TempFolder("msk");
        using var port = LoopbackPort.Reserve();
        await using var kafka = await SecuredKafka.StartAsync();
        await MskIamListener.AddAsync(kafka.Broker, port, folder);
        var properties = new Dictionary<string, string>
        {
            ["security.protocol"] = "SASL_SSL",
            ["sasl.mechanism"] = "AWS_MSK_IAM",
            ["aws.region"] = MskIamListener.Region,
            ["aws.access.key.id"] = SecuredKafka.Admin,
            ["aws.secret.access.key"] = MskIamListener.SecretKey,
            ["ssl.ca.pem"] = kafka.CaPem,
        };
        await using var host = new EventTopicHost();
        foreach (var (name, value) in properties)
            host.SetProperty(name, value);
        await host.StartAsync(port.Address, "events");
        await host.PublishAsync();
        await host.AssertAllDeliveredAsync();

        Assert.Contains("events", await ListTopicsAsync());
        properties["aws.secret.access.key"] = "wrong";
        var failure = await Assert.ThrowsAsync<ServerApiException>(ListTopicsAsync);
        Assert.Equal(ConnectionFailure.AuthenticationFailed, failure.ConnectionFailure);
        await AssertUsesEnvironmentAsync(kafka, port, folder);

        async Task<IEnumerable<string>> ListTopicsAsync()
        {
            var connection = ClientPropertiesResolver.Resolve(properties, port.Address);
            using var admin = new KafkaAdmin(connection, TimeSpan.FromMinutes(1));
            return (await admin.DescribeTopicsAsync(null, default)).Keys;
        }
    }

    /// <summary>The CLI takes its AWS identity and its trusted CAs from the environment.</summary>
    private static async Task AssertUsesEnvironmentAsync(SecuredKafka kafka, LoopbackPort port, TempFolder folder)
    {
        await File.WriteAllTextAsync(folder.File("ca.crt"), kafka.CaPem);
        await File.WriteAllLinesAsync(
            folder.File("client.properties"),
            [
                $"bootstrap.servers={port.Address}",
                "security.protocol=SASL_SSL",
                "sasl.mechanism=AWS_MSK_IAM",
                "sasl.jaas.config=software.amazon.msk.auth.iam.IAMLoginModule required;",
                $"aws.region={MskIamListener.Region}",
            ]
        );
        var environment = new Dictionary<string, string?>
        {
            ["AWS_ACCESS_KEY_ID"] = SecuredKafka.Admin,
            ["AWS_SECRET_ACCESS_KEY"] = MskIamListener.SecretKey,
            ["AWS_SESSION_TOKEN"] = "IQoJb3+a/b==",
            ["AWS_EC2_METADATA_DISABLED"] = "true",
            ["SSL_CERT_FILE"] = folder.File("ca.crt"),
        };

        var audit = await AuditAsync(folder.File("client.properties"), "events", environment);

        Assert.Contains("orders-1", audit.EnsureSuccess().Output, StringComparison.Ordinal);
    }

    /// <summary>Revokes the credentials while events are published, and provides new ones after a rejection.</summary>
    private async Task AssertRotationAsync(EventTopicHost host, Func<Task> revoke, Action updateSecret)
    {
        await host.PublishAsync();
        await host.AssertAllDeliveredAsync();

        await revoke();
        await Eventually.TrueAsync(
            async () =>
            {
                await host.PublishAsync();
                return host.Log.Contains("TLS or authentication failed");
            },
            "a rejection of the old credentials",
            TestPublisher.Timeout
        );
        await host.PublishAsync();
        updateSecret();
        await Eventually.TrueAsync(
            () => Task.FromResult(host.Log.Contains("credentials for the event topic changed")),
            "the reload"
        );
        await host.PublishAsync();

        await host.AssertAllDeliveredAsync();
        Assert.False(host.Log.Contains("pencil") || host.Log.Contains("crayon"));
        output.WriteLine(
            $"{host.Published} events were delivered after: {host.Log.Find("TLS or authentication failed")}"
        );
    }

    private static Task WaitForRejectionAsync(EventTopicHost host) =>
        Eventually.TrueAsync(() => Task.FromResult(host.Log.Contains("TLS or authentication failed")), "a rejection");

    private static Task<ToolRun> AuditAsync(
        string file,
        string topic,
        Dictionary<string, string?>? environment = null
    ) =>
        ToolRun.RunAsync(
            "dotnet",
            [
                Checkout.GetProgramPath("cli"),
                "audit",
                "list",
                "--kafka-config",
                file,
                "--topic",
                topic,
                "--port-forward",
                "never",
            ],
            default,
            environment
        );

    private static void WriteCertificate(EventTopicHost host, CertificateAuthority ca)
    {
        var (certificate, key) = ca.IssueClientCertificate(SecuredKafka.Admin);
        host.SetProperty("ssl.certificate.location", host.WriteFile("tls.crt", certificate));
        host.SetProperty("ssl.key.location", host.WriteFile("tls.key", key));
    }

    /// <summary>Writes the properties that the guide lists for the mechanism.</summary>
    private static EventTopicHost Configure(SecuredKafka kafka, SecuredListener listener)
    {
        var host = new EventTopicHost();
        var connection = kafka.Connection(listener);
        var caFile = host.WriteFile("ca.crt", kafka.CaPem);
        host.SetProperty("security.protocol", connection.SecurityProtocol);
        host.SetProperty("ssl.ca.location", caFile);
        if (listener == SecuredListener.Mtls)
            WriteCertificate(host, kafka.Ca);
        if (connection.Sasl is { } sasl)
            host.SetProperty("sasl.mechanism", sasl.Mechanism);
        if (connection.Sasl is SaslSettings.UserPassword login)
        {
            host.SetProperty("sasl.username", login.User);
            host.SetProperty("sasl.password", login.Password.Reveal());
        }

        if (connection.Sasl is SaslSettings.OAuth client)
        {
            host.SetProperty("sasl.oauthbearer.token.endpoint.url", client.TokenEndpoint.ToString());
            host.SetProperty("sasl.oauthbearer.client.id", client.ClientId);
            host.SetProperty("sasl.oauthbearer.client.secret", client.ClientSecret.Reveal());
            host.SetProperty("https.ca.location", caFile);
        }

        return host;
    }
}
