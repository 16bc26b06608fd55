using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Worker.Runner;

namespace GitOpsKafka.Tests.Integration.Connect;

/// <summary>Tests committed connectors on a real Connect worker that is started the same way as its pod.</summary>
public sealed class ConnectorTests(SharedConnect sharedConnect) : IClassFixture<SharedConnect>
{
    [SkippableTheory]
    [MemberData(nameof(TestedVersions.All), MemberType = typeof(TestedVersions))]
    public async Task Committed_connector_copies_records_stops_and_resumes(string version)
    {
        Skip.If(
            TestDependencies.Current.KafkaVersionSkipReason(version) is not null,
            TestDependencies.Current.KafkaVersionSkipReason(version)
        );
        using var folder = new TempFolder("letters");
        await File.WriteAllTextAsync(folder.File("letters"), "first\n");
        var environment = await sharedConnect.GetAsync(version);

        await environment.CommitAsync(KafkaConnector.KindName, "letters", Spec("running"));
        Assert.Equal("first\n", await environment.ReadAsync("letters", 1));
        Assert.Contains(await environment.ConnectApi.DescribePluginsAsync(default), plugin =>
            plugin is { Type: "source", Class: "org.apache.kafka.connect.file.FileStreamSourceConnector" }
        );

        await environment.CommitAsync(KafkaConnector.KindName, "letters", Spec("stopped"));
        await File.AppendAllTextAsync(folder.File("letters"), "second\n");
        Assert.Equal("STOPPED", (await environment.ConnectApi.DescribeConnectorsAsync(default))["letters"].State);

        // The connector resumes at its last offset.
        await environment.CommitAsync(KafkaConnector.KindName, "letters", Spec("running"));
        Assert.Equal("first\nsecond\n", await environment.ReadAsync("letters", 2));
        Assert.Equal(
            "RUNNING",
            (await environment.GetAsync(new ObjectKey(ResourceKinds.Connectors, "streaming", "letters")))
                .At("status", "state")
                ?.GetString()
        );

        await environment.ConnectApi.RestartFailedAsync("letters", default);
        Assert.True(await environment.ConnectApi.DeleteConnectorAsync("letters", default));
        Assert.False(await environment.ConnectApi.DeleteConnectorAsync("letters", default));

        string Spec(string state) =>
            $$"""
                {"connectRef": {"name": "shop"}, "class": "org.apache.kafka.connect.file.FileStreamSourceConnector", "state": "{{state}}", "config": {"file": "{{folder.File(
                    "letters"
                )}}", "topic": "letters"} }
                """;
    }

    /// <summary>
    /// Guards the test layout: with more on the class path, tests would pass here and fail on the official image.
    /// </summary>
    [SkippableFact]
    public async Task Kafka_layout_has_neither_file_connectors_on_the_class_path_nor_the_JMX_exporter()
    {
        Skip.If(TestDependencies.Current.KafkaSkipReason is not null, TestDependencies.Current.KafkaSkipReason);
        var kafka = TestDependencies.Current.Kafka();

        var run = await kafka.RunToolAsync(
            "kafka-run-class.sh",
            null,
            default,
            "org.apache.kafka.connect.file.FileStreamSourceConnector"
        );

        Assert.Contains("ClassNotFoundException", run.Error, StringComparison.Ordinal);
        Assert.Single(Directory.GetFiles(Path.Combine(kafka.Home, "libs"), "connect-file-*.jar"));
        Assert.Empty(Directory.GetFiles(Path.Combine(kafka.Home, "libs"), "jmx_prometheus*"));
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Connector_resolves_secrets_pauses_and_reports_why_it_failed()
    {
        Skip.If(
            TestDependencies.Current.KafkaVersionSkipReason("4.3.1") is not null,
            TestDependencies.Current.KafkaVersionSkipReason("4.3.1")
        );
        using var folder = new TempFolder("parcels");
        await File.WriteAllTextAsync(folder.File("parcels"), "first\n");
        var environment = await sharedConnect.GetAsync("4.3.1");

        await environment.CreateConnectorAsync("parcels", Spec("${secrets:post:topic}", "running"));
        Assert.Equal("first\n", await environment.ReadAsync("parcels", 1));

        await environment.CommitAsync(KafkaConnector.KindName, "parcels", Spec("parcels", "paused"));
        await WaitForConnectorAsync(
            view => view is { IsSettled: true, TargetState: ConnectorState.Paused, Tasks.Length: 1 },
            "the connector to pause"
        );

        // Stop the connector first, so that no task remains that would still write to the previous topic.
        await environment.CommitAsync(KafkaConnector.KindName, "parcels", Spec("no topic", "stopped"));
        await File.AppendAllTextAsync(folder.File("parcels"), "second\n");
        await environment.CommitAsync(KafkaConnector.KindName, "parcels", Spec("no topic", "running"));
        await WaitForConnectorAsync(
            view => view.Failure?.Contains("InvalidTopicException", StringComparison.Ordinal) == true,
            "the connector to fail"
        );

        await environment.CommitAsync(KafkaConnector.KindName, "parcels", Spec("no topic", "stopped"));
        Assert.Equal("STOPPED", (await environment.ConnectApi.DescribeConnectorsAsync(default))["parcels"].State);

        string Spec(string topic, string state) =>
            $$"""
                {"connectRef": {"name": "shop"}, "class": "org.apache.kafka.connect.file.FileStreamSourceConnector", "state": "{{state}}", "config": {"file": "{{folder.File(
                    "parcels"
                )}}", "topic": "{{topic}}"} }
                """;

        Task WaitForConnectorAsync(Func<ConnectorView, bool> condition, string description) =>
            Eventually.TrueAsync(
                async () =>
                    (await environment.ConnectApi.DescribeConnectorsAsync(default)).GetValueOrDefault("parcels")
                        is { } view
                    && condition(view),
                description
            );
    }

    [SkippableFact]
    public async Task Connector_that_Connect_rejects_fails_with_the_message_from_Connect()
    {
        Skip.If(
            TestDependencies.Current.KafkaVersionSkipReason("4.3.1") is not null,
            TestDependencies.Current.KafkaVersionSkipReason("4.3.1")
        );
        var environment = await sharedConnect.GetAsync("4.3.1");

        var rejection = Assert.IsType<Outcome.Failed>(
            await environment.TryCommitAsync(
                KafkaConnector.KindName,
                "stamps",
                """{"connectRef": {"name": "shop"}, "class": "org.apache.kafka.connect.file.FileStreamSourceConnector"}"""
            )
        );

        Assert.Equal(("RefusedByKafka", false), (rejection.Reason, rejection.IsRetried));
        Assert.Contains("topic", rejection.Message, StringComparison.Ordinal);
        Assert.True(
            (
                await environment.GetAsync(new ObjectKey(ResourceKinds.Connectors, "streaming", "stamps"))
            ).IsConditionTrue("Stalled")
        );
    }

    [SkippableTheory]
    [MemberData(nameof(TestedVersions.All), MemberType = typeof(TestedVersions))]
    [Trait("Category", "Soak")]
    public async Task Errors_name_the_setting_but_not_its_resolved_value(string version)
    {
        var skipReason = TestDependencies.Current.KafkaVersionSkipReason(version);
        Skip.If(skipReason is not null, skipReason);
        var environment = await sharedConnect.GetAsync(version);

        var rejection = await Assert.ThrowsAsync<ServerApiException>(() =>
            environment.CreateConnectorAsync("seals", Spec("batch.size"))
        );
        await environment.CreateConnectorAsync("seals", Spec("producer.override.acks"));
        var failure = await Eventually.GetAsync(
            async () =>
                (await environment.ConnectApi.DescribeConnectorsAsync(default)).GetValueOrDefault("seals")?.Failure,
            "the task to fail"
        );

        Assert.Contains("invalid value of batch.size: Not a number", rejection.Message);
        Assert.Contains("ConfigException: invalid value of producer.override.acks", failure);
        Assert.DoesNotContain(ConnectEnvironment.Password, $"{rejection} {failure}");

        static string Spec(string key) =>
            $$"""
                {"connectRef": {"name": "shop"}, "class": "FileStreamSource",
                 "config": {"file": "/dev/null", "topic": "letters", "{{key}}": "${secrets:post:password}"} }
                """;
    }

    [SkippableTheory]
    [InlineData("shop/orders")]
    [InlineData("100%")]
    [InlineData(@"shop\orders")]
    [Trait("Category", "Soak")]
    public async Task Name_that_Connect_rejects_in_a_URL_is_reported_as_the_cause(string name)
    {
        var skipReason = TestDependencies.Current.KafkaVersionSkipReason("4.3.1");
        Skip.If(skipReason is not null, skipReason);
        var api = (await sharedConnect.GetAsync("4.3.1")).ConnectApi;
        var config = new Dictionary<string, string> { ["connector.class"] = "FileStreamSource", ["topic"] = "letters" };

        Assert.False(await api.DeleteConnectorAsync(name, default));
        await api.CreateConnectorAsync(name, ConnectorState.Stopped, config, default);

        var change = await Assert.ThrowsAsync<ServerApiException>(() =>
            api.ConfigureConnectorAsync(name, config, default)
        );
        var deletion = await Assert.ThrowsAsync<ServerApiException>(() => api.DeleteConnectorAsync(name, default));
        Assert.All([change, deletion], failure => Assert.Contains("whose name contains /, % or", failure.Message));
    }
}
