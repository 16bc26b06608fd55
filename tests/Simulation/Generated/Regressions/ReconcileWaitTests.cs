using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Oracles;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

public sealed class ReconcileWaitTests
{
    [Theory]
    [InlineData("2025-12-31", "legacy.orders", "ResetExpired")]
    [InlineData("2035-03-31", "legacy.typo", "InvalidReset")]
    public void Reset_that_cannot_run_fails_until_it_is_reverted(string until, string topic, string reason) =>
        AssertFailsUntilReverted(new("external-group"), "KafkaGroup", Reset("earliest", until, topic), reason);

    [Fact]
    public void New_target_under_a_used_id_fails_until_it_is_reverted() =>
        AssertFailsUntilReverted(
            new WrittenHistory("external-group").Edit("KafkaGroup", Reset("earliest")),
            "KafkaGroup",
            Reset("latest"),
            "ResetIdReused"
        );

    [Fact]
    public void Fixed_replication_factor_fails_until_it_is_reverted() =>
        AssertFailsUntilReverted(
            new("external-manage"),
            "KafkaTopic",
            topic => topic["spec"]!["replicationFactor"] = 2,
            "ReplicationFactorFixed"
        );

    [Fact]
    public void Outage_that_no_status_reports_yet_is_no_success()
    {
        var run = SimulatedPlatform.Run(1, async platform =>
        {
            await HistoryRunner.RecordAsync(new WrittenHistory("external-manage").Build(), platform);
            await platform.CauseAsync(new Incident.ServerAvailability(ExternalHosts.Kafka, IsAvailable: false));
            using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(4), platform.Environment.Clock);
            return await platform.ReconcileAsync(timeout.Token);
        });

        Assert.Equal(1, run.Code);
        Assert.Contains("Unreachable]: ", run.Output, StringComparison.Ordinal);
    }

    [Fact]
    public void Paused_restart_fails_before_the_timeout()
    {
        var history = new WrittenHistory("group");
        var paused = history.Edit("KafkaCluster", cluster =>
        {
            cluster["metadata"]!["annotations"] = new JsonObject { ["gitopskafka.io/paused"] = "true" };
            cluster["spec"]!["image"] = $"mirror.example.com/kafka:{cluster["spec"]!["version"]}";
        });

        var run = SimulatedPlatform.Run(1, async platform =>
        {
            await HistoryRunner.RecordAsync(paused.Build(), platform);
            using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(4), platform.Environment.Clock);
            return await platform.ReconcileAsync(timeout.Token);
        });

        Assert.Equal(1, run.Code);
    }

    private static Action<JsonNode> Reset(string to, string until = "2035-03-31", string topic = "legacy.orders") =>
        group =>
            group["spec"]!["offsetReset"] = JsonNode.Parse(
                $$"""{"id": "first", "until": "{{until}}", "topics": [{"name": "{{topic}}", "to": "{{to}}"}]}"""
            );

    private static void AssertFailsUntilReverted(
        WrittenHistory history,
        string kind,
        Action<JsonNode> edit,
        string reason
    )
    {
        var before = history.Manifests;
        var built = history.Edit(kind, edit).Commit(before).Build();

        var steps = SimulatedPlatform.Run(1, platform =>
            HistoryRunner.RecordAsync(built, platform, platform.ReconcileAsync)
        );

        Assert.Equal("0 1 0", string.Join(' ', steps.TakeLast(3).Select(step => step.Reconcile!.Code)));
        Assert.Matches($@"{kind}/\S+ \[{reason}\]: ", steps[^2].Reconcile!.Output);
        Assert.Empty(steps.SelectMany(ReconcileOracle.Check));
    }
}
