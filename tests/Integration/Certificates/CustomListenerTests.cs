using Confluent.Kafka;
using Confluent.Kafka.Admin;

namespace GitOpsKafka.Tests.Integration.Certificates;

/// <summary>Tests the rendered configuration of a listener with custom authentication on a real broker.</summary>
public sealed class CustomListenerTests
{
    /// <summary>Contains a placeholder of the start script, which must stay text.</summary>
    private const string Password = "at@POD@home";

    [SkippableFact]
    public async Task Plain_listener_reads_its_passwords_from_a_provider_and_applies_the_ACLs()
    {
        var skipReason = TestDependencies.Current.KafkaVersionSkipReason("4.3.1");
        Skip.If(skipReason is not null, skipReason);
        using var port = LoopbackPort.Reserve();
        using var folder = new TempFolder("passwords");
        await File.WriteAllTextAsync(folder.File("admin"), "from-a-file");
        var jaas = $$"""
            org.apache.kafka.common.security.plain.PlainLoginModule required
              user_admin="${dir:{{folder.Path}}:admin}"
              user_partner="{{Password}}";
            """;
        await using var environment = await SecuredBrokerEnvironment.StartAsync(
            TestDependencies.Current.Kafka("4.3.1"),
            spec => AddListener(spec, port.Number, jaas)
        );
        var trust = (await environment.GetOperatorCredentialsAsync()).TrustPem;

        Assert.Equal(ErrorCode.NoError, await CreateTopicAsync(port, trust, "admin", "from-a-file"));
        Assert.Equal(ErrorCode.TopicAuthorizationFailed, await CreateTopicAsync(port, trust, "partner", Password));
        Assert.Equal(ErrorCode.Local_Authentication, await CreateTopicAsync(port, trust, "admin", Password));
    }

    private static void AddListener(JsonNode spec, int port, string jaas)
    {
        var config = spec["config"] ??= new JsonObject();
        config["config.providers"] = "dir";
        config["config.providers.dir.class"] = "org.apache.kafka.common.config.provider.DirectoryConfigProvider";
        var settings = new JsonObject { ["sasl.enabled.mechanisms"] = "PLAIN", ["plain.sasl.jaas.config"] = jaas };
        var listener = new JsonObject
        {
            ["name"] = "partners",
            ["port"] = port,
            ["tls"] = true,
            ["authentication"] = new JsonObject { ["type"] = "custom", ["config"] = settings },
        };
        spec["listeners"]!.AsArray().Add(listener);
    }

    private static async Task<ErrorCode> CreateTopicAsync(LoopbackPort port, string trust, string user, string password)
    {
        var config = new AdminClientConfig
        {
            BootstrapServers = port.Address,
            SecurityProtocol = SecurityProtocol.SaslSsl,
            SaslMechanism = SaslMechanism.Plain,
            SaslUsername = user,
            SaslPassword = password,
            SslCaPem = trust,
        };
        var rejection = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var admin = new AdminClientBuilder(config)
            .SetLogHandler((_, _) => { })
            .SetErrorHandler(
                (_, error) =>
                {
                    if (error.Code == ErrorCode.Local_Authentication)
                        rejection.TrySetResult();
                }
            )
            .Build();
        var creation = admin.CreateTopicsAsync(
            [new TopicSpecification { Name = "invoices", NumPartitions = 1 }],
            new CreateTopicsOptions { ValidateOnly = true, RequestTimeout = TimeSpan.FromSeconds(60) }
        );
        if (await Task.WhenAny(creation, rejection.Task) != creation)
            return ErrorCode.Local_Authentication;
        return creation.Exception?.InnerException switch
        {
            null => ErrorCode.NoError,
            CreateTopicsException failure => failure.Results[0].Error.Code,
            var other => throw other,
        };
    }
}
