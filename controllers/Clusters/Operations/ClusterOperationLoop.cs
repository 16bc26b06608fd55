using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Controllers.Scheduling;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Clusters.Operations;

/// <summary>
/// Updates the records of a cluster while no change does, as when it is suspended or blocked. It also copies the
/// progress from the status of the cluster to them.
/// </summary>
internal sealed class ClusterOperationLoop(ClusterReader reader, ClusterOperations operations, WorkTracker work)
    : ClusterLoop
{
    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(10);

    public override LoopSettings Settings { get; } =
        new("record the operations of", ResourceKinds.Clusters)
        {
            Watches = type => type == ResourceType.KafkaOperations || type == ResourceType.Pods,
        };

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var (live, cached) = (item.Live, item.Observed);
        if (!cached.Objects.ContainsKey(ResourceType.KafkaOperations))
            return LoopResult.Done;
        var needsUpdate = operations.NeedUpdate(live, cached);
        var unfinished = OperationIndex
            .RecordsOf(live, cached)
            .Where(record => record is { IsFinished: false, ResourceUid: not null })
            .ToList();
        if (needsUpdate && !work.IsRunning(item.Resource))
        {
            if (await UpdateAsync(live, cancellationToken))
                return LoopResult.After(TimeSpan.Zero);
        }
        else
        {
            foreach (var record in unfinished)
                await operations.Track(record).ReportProgressAsync(live, cancellationToken);
        }

        return needsUpdate || unfinished.Count > 0 ? LoopResult.After(CheckInterval) : LoopResult.Done;
    }

    private async Task<bool> UpdateAsync(KubeObject cached, CancellationToken cancellationToken)
    {
        var observed = await reader.ObserveWithOperationsAsync(cached.Key, cached, cancellationToken);
        return observed.Find(cached.Key) is { } live
            && Selects(live, observed)
            && await operations.UpdateAsync(live, observed, cancellationToken);
    }
}
