using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Status.Checks;

namespace GitOpsKafka.Worker.Clusters.Health;

/// <summary>
/// Reports the <see cref="UnconfirmedStatus"/> of the topics and users of an unreachable cluster. No change reports it,
/// because those resources have not changed.
/// </summary>
internal sealed class ClusterOutageLoop(StatusWriter status) : ControlLoop
{
    /// <summary>An outage costs two writes for each resource, which the restart of a single broker must not.</summary>
    private static readonly TimeSpan MinOutage = TimeSpan.FromMinutes(2);

    public override LoopSettings Settings { get; } =
        new("update the status of", ResourceKinds.AppliedIn(KafkaCluster.KindName))
        {
            ParentTrigger = ParentTrigger.AnyChange,
            Debounce = StatusLoop.DebounceDelay,
            IsSequential = true,
        };

    /// <summary>Omits a resource whose cluster is gone, which <see cref="MissingParentLoop"/> reports.</summary>
    public override bool Selects(KubeObject live, ObservedState observed) =>
        (FindOutageStart(live, observed) is null ? UnconfirmedStatus.IsReportedBy(live) : live.IsConditionTrue("Ready"))
        && MissingParent.HealthOf(live, observed) is null;

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var (live, now) = (item.Live, status.Now);
        var dueAt = FindOutageStart(live, item.Observed) + MinOutage;
        if (dueAt > now)
            return LoopResult.After(dueAt.Value - now);
        var next = dueAt is null
            ? UnconfirmedStatus.End(live, now)
            : UnconfirmedStatus.Begin(live, ResourceKinds.ParentOf(live)!, now);
        if (next is not null)
            await status.WriteIfUnchangedAsync(live, next, cancellationToken);
        return LoopResult.Done;
    }

    /// <summary>Returns since when the cluster of a resource has been unreachable, or null if it is not.</summary>
    private static DateTimeOffset? FindOutageStart(KubeObject live, ObservedState observed)
    {
        if (
            ResourceKinds.ParentOf(live) is not { } key
            || observed.Find(ResourceKinds.ObjectOf(key)) is not { } cluster
        )
            return null;
        if (cluster.FindCondition("Ready")?.Reason == ExternalReasons.QuotasNotSet)
            return null;
        var (type, value) =
            cluster.Key.Type == ResourceKinds.Clusters ? (PartitionsCheck.Type, "Unknown") : ("Ready", "False");
        return cluster.IsCondition(type, value) ? cluster.ConditionSince(type) : null;
    }
}
