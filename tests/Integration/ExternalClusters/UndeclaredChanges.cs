using GitOpsKafka.Worker.Undeclared;

namespace GitOpsKafka.Tests.Integration.ExternalClusters;

/// <summary>Changes an adopted cluster with Kafka's own tools, and checks the reports in the audit log.</summary>
internal sealed class UndeclaredChanges(LivePlatform platform, ExternalTeam team, KafkaTools tools)
{
    /// <summary>A topic that has a KafkaTopic without any configuration.</summary>
    public const string ImportedTopic = "receipts";

    public const string NewTopic = "scratch";

    private static readonly string[] Expected =
    [
        "legacy kafka.topics[scratch].partitions: absent → \"1\"",
        "legacy kafka.topics[scratch]: absent → \"present\"",
        "legacy kafka.users[batch].quotas[producerByteRate]: absent → \"1024\"",
        "legacy kafka.users[eve].acls: absent → \"allow All on topic *\"",
        "receipts kafka.topics[receipts].config[cleanup.policy]: absent → \"compact\"",
        "receipts kafka.topics[receipts].config[retention.ms]: absent → \"1000\"",
    ];

    private List<string> Reported =>
        [
            .. team
                .Events.OfType<PlatformEvent.DriftDetected>()
                .Where(drift => drift.IsUndeclared)
                .SelectMany(drift => drift.Deltas.Select(delta => $"{drift.Resource.Name} {delta}"))
                .Order(StringComparer.Ordinal),
        ];

    /// <summary>Makes three changes while the worker runs, and two while it is stopped.</summary>
    public async Task MakeAsync()
    {
        await WaitForBaselineAsync();
        await Task.WhenAll(
            tools.ConfigsAsync(
                "--alter",
                "--topic",
                ImportedTopic,
                "--add-config",
                "retention.ms=1000,cleanup.policy=compact"
            ),
            tools.AllowAsync("User:eve", ["All"], "--topic", "*")
        );
        await WaitForReportsAsync(3);
        await WaitForBaselineAsync();

        await platform.Worker.StopAsync(default);
        try
        {
            await Task.WhenAll(
                tools.TopicsAsync("--create", "--topic", NewTopic, "--partitions", "1"),
                tools.ConfigsAsync("--alter", "--user", "batch", "--add-config", "producer_byte_rate=1024")
            );
        }
        finally
        {
            await platform.Worker.StartAsync(default);
        }

        await WaitForReportsAsync(Expected.Length);
    }

    /// <summary>
    /// Checks that nothing was reverted, and that a later scan reports only the deletion of the new topic.
    /// </summary>
    public async Task AssertReportedOnceAndKeptAsync(Func<Task> deleteNewTopic)
    {
        Assert.DoesNotContain(await tools.ReadMetadataRecordsAsync(), record =>
            record.Contains("\"REMOVE_", StringComparison.Ordinal)
            || record.Contains("\"remove\":true", StringComparison.Ordinal)
            || record.Contains("\"value\":null", StringComparison.Ordinal)
        );

        await deleteNewTopic();
        await WaitForReportsAsync(Expected.Length + 2);

        string[] removal =
        [
            "legacy kafka.topics[scratch].partitions: \"1\" → absent",
            "legacy kafka.topics[scratch]: \"present\" → absent",
        ];
        Assert.Equal(Expected.Concat(removal).Order(StringComparer.Ordinal), Reported);
    }

    private Task WaitForReportsAsync(int count) =>
        Eventually.TrueAsync(() => Task.FromResult(Reported.Count >= count), $"{count} undeclared changes");

    /// <summary>Waits until the baseline exists and has no unpublished changes.</summary>
    private Task WaitForBaselineAsync()
    {
        var cluster = ResourceKinds.ObjectOf(
            ResourceKey.Of("ExternalKafkaCluster", team.Namespace, ExternalTeam.Legacy)
        );
        return Eventually.TrueAsync(
            async () =>
                (await platform.Api.GetAsync(BaselineConfigMap.KeyOf(cluster), default))
                    ?.At("data", BaselineConfigMap.PendingKey)
                    ?.GetString() == "",
            "the baseline"
        );
    }
}
