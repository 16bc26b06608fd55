using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Controllers.Scheduling;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Requests;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.Clusters.Automation;

/// <summary>
/// Removes the record of an automatic action when the status has its result. After a crash, the loop first restores
/// the result from that record, and it ends an action whose change is not delivered again.
/// </summary>
internal sealed class ActionResultLoop(
    ActionResultRecorder results,
    ClusterRequestWriter requests,
    WorkTracker work,
    TimeProvider time
) : ClusterLoop
{
    /// <summary>A worker receives an interrupted change within seconds after it has taken over the cluster.</summary>
    private static readonly TimeSpan RedeliveryTime = TimeSpan.FromSeconds(15);

    public override LoopSettings Settings { get; } =
        new("record the automatic actions of", ResourceKinds.Clusters)
        {
            Watches = type => type == ResourceKinds.Clusters,
        };

    public override bool DependsOn(KubeObject live, ObjectKey changed) => changed == live.Key;

    public override bool Selects(KubeObject live, ObservedState observed) =>
        base.Selects(live, observed) && (EndedRequests(live).Any() || HasOpenResult(live));

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var live = item.Live;
        foreach (var (request, record) in EndedRequests(live))
        {
            if (request.HasUnreportedResult(live))
                results.Record(live, record);
            else if (!await requests.TryRemoveRecordAsync(live, request, cancellationToken))
                return LoopResult.Retry;
        }

        var idle = item.State<IdleTime>();
        if (!HasOpenResult(live) || work.Get(item.Resource) is { Failure: null, Hold: null })
            idle.Since = null;
        else if (time.GetUtcNow() - (idle.Since ??= time.GetUtcNow()) >= RedeliveryTime)
            results.EndAbandoned(live);
        return LoopResult.After(RedeliveryTime);
    }

    private static bool HasOpenResult(KubeObject live) =>
        AutomationStatus.Of(live)?.Results?.Any(result => result.EndedAt is null) == true;

    private static IEnumerable<(ClusterRequest Request, AutomaticRequest Record)> EndedRequests(KubeObject live) =>
        from request in ClusterRequest.All
        let record = request.FindRecord(live)
        where record?.Result is not null
        select (request, record!);

    private sealed class IdleTime
    {
        /// <summary>Since when a result has had no end although no change is in progress.</summary>
        public DateTimeOffset? Since { get; set; }
    }
}
