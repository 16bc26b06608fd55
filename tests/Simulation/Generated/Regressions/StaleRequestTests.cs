using GitOpsKafka.Tests.Simulation.Backups;

namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

/// <summary>A request that survives a crash must not do what a revert cannot undo.</summary>
public sealed class StaleRequestTests
{
    private readonly BackupPlatform _platform = new() { HasBackup = false };

    /// <summary>The changed kind, the topic's fields, the cluster's retention, and the start of the effect.</summary>
    public static TheoryData<string, string, string?, string> Updates { get; } =
        new()
        {
            { "KafkaTopic", "partitions: 5", null, "add partitions" },
            { "KafkaTopic", "partitions: 1, config: {retention.ms: 60000}", null, "set on topic" },
            { "KafkaCluster", "partitions: 1", "60000", "reconfigure" },
        };

    private IEnumerable<string> AppliedEffects =>
        _platform.Events.OfType<PlatformEvent.ChangeApplied>().SelectMany(applied => applied.Effects);

    [Theory, MemberData(nameof(Updates))]
    public void Update_that_is_reverted_during_a_crash_is_not_applied(
        string kind,
        string fields,
        string? retention,
        string effect
    ) =>
        _platform.Run(async () =>
        {
            await CrashWorkerBeforeAsync(kind, RetentionManifests.With(fields, retention));
            _platform.KillReconciler();
            _platform.PushAs("ada", RetentionManifests.File, RetentionManifests.With());
            await _platform.WaitAsync(minutes: 2);

            Assert.DoesNotContain(AppliedEffects, applied => applied.StartsWith(effect, StringComparison.Ordinal));
            Assert.DoesNotContain(
                _platform.Events.OfType<PlatformEvent.ChangeFailed>().SelectMany(failed => failed.Effects ?? []),
                written => written.Contains("ConfigMap", StringComparison.Ordinal)
            );
            await AssertReadyAsync(kind);
        });

    [Theory, MemberData(nameof(Updates))]
    public void Update_that_Git_still_has_is_requested_again(
        string kind,
        string fields,
        string? retention,
        string effect
    ) =>
        _platform.Run(async () =>
        {
            await CrashWorkerBeforeAsync(kind, RetentionManifests.With(fields, retention));
            await _platform.WaitAsync(minutes: 1);

            Assert.Contains(_platform.Events, found =>
                found is PlatformEvent.ChangeFailed { Reason: "UpdateUnconfirmed" }
            );
            Assert.Contains(AppliedEffects, applied => applied.StartsWith(effect, StringComparison.Ordinal));
            Assert.Empty(_platform.Events.OfType<PlatformEvent.DriftDetected>());
            await AssertReadyAsync(kind);
        });

    private async Task CrashWorkerBeforeAsync(string kind, string manifests)
    {
        await _platform.CommitAsync(RetentionManifests.File, RetentionManifests.With());
        _platform.Environment.LateKind = kind;
        await _platform.CommitAsync(RetentionManifests.File, manifests);
        _platform.KillWorker();
        _platform.Environment.LateKind = null;
    }

    private async Task AssertReadyAsync(string kind)
    {
        var live = await _platform.FindAsync(
            ResourceKey.Of(kind, "streaming", kind == "KafkaTopic" ? "orders.v1" : "orders")
        );
        Assert.True(live!.IsConditionTrue("Ready"), $"{live.At("status")}");
    }
}
