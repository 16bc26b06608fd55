using GitOpsKafka.Core.Kinds.Clusters.Quotas;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Worker.Clusters.Health;
using GitOpsKafka.Worker.Clusters.Monitoring;

namespace GitOpsKafka.Worker.ExternalClusters;

/// <summary>Checks the connection of each external cluster that this worker owns, and less often its access.</summary>
internal sealed class ExternalClusterLoop(
    IOptions<HealthOptions> options,
    ExternalClusterChecker checker,
    SlaEvaluator sla,
    TimeProvider time
) : ServerCheckLoop(options, ResourceKinds.ExternalClusters)
{
    /// <summary>Kafka logs every denied request, so permissions are checked less often than the connection.</summary>
    private static readonly TimeSpan AccessInterval = TimeSpan.FromMinutes(1);

    public override bool IsTriggeredBy(KubeObject? previous, KubeObject live) =>
        base.IsTriggeredBy(previous, live)
        || !ViewEquality.AreEqual(ManagedQuotas.Of(previous), ManagedQuotas.Of(live));

    public override Task ReleaseAsync(WorkItem item)
    {
        sla.Remove(item.Live);
        return Task.CompletedTask;
    }

    protected override Task CheckAsync(WorkItem item, CancellationToken cancellationToken) =>
        checker.CheckAsync(item.Live, StartsAccessCheck(item.Live, item.State<LastAccessCheck>()), cancellationToken);

    private bool StartsAccessCheck(KubeObject live, LastAccessCheck last)
    {
        var isRecent = last.At is { } at && time.GetElapsedTime(at) < AccessInterval;
        if (isRecent && live.IsStatusCurrent && ExternalReasons.IsUsable(live))
            return false;
        last.At = time.GetTimestamp();
        return true;
    }

    private sealed class LastAccessCheck
    {
        public long? At { get; set; }
    }
}
