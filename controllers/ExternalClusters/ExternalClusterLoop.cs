using GitOpsKafka.Platform.Kinds.ExternalClusters;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.ExternalClusters;

/// <summary>Checks the connection of each external cluster that this worker owns, and less often its access.</summary>
internal sealed class ExternalClusterLoop(ConnectionChecks checks, ExternalClusterChecker checker, TimeProvider time)
    : ILoop
{
    /// <summary>Kafka logs every denied request, so permissions are checked less often than the connection.</summary>
    private static readonly TimeSpan AccessInterval = TimeSpan.FromMinutes(1);

    /// <summary>The timestamps of the recent access checks, by UID.</summary>
    private readonly Dictionary<string, long> _accessChecks = new(StringComparer.Ordinal);

    public Task RunAsync(CancellationToken cancellationToken) =>
        checks.RunAsync(
            ResourceKinds.ExternalClusters,
            live => checker.CheckAsync(live, StartsAccessCheck(live), cancellationToken),
            cancellationToken
        );

    private bool StartsAccessCheck(KubeObject live)
    {
        foreach (
            var (uid, _) in _accessChecks.Where(check => time.GetElapsedTime(check.Value) >= AccessInterval).ToList()
        )
            _accessChecks.Remove(uid);
        if (_accessChecks.ContainsKey(live.Uid) && ConnectionChecks.IsReported(live) && live.IsConditionTrue("Ready"))
            return false;

        _accessChecks[live.Uid] = time.GetTimestamp();
        return true;
    }
}
