using GitOpsKafka.Core.Kinds.Clusters;

namespace GitOpsKafka.Worker.Clusters.Operations;

/// <summary>Updates the records of a cluster while no change does, as when it is suspended or blocked.</summary>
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
        if (!cached.Objects.ContainsKey(ResourceType.KafkaOperations) || !operations.NeedUpdate(live, cached))
            return LoopResult.Done;
        var hasWritten = !work.IsRunning(item.Resource) && await UpdateAsync(live, cancellationToken);
        return LoopResult.After(hasWritten ? TimeSpan.Zero : CheckInterval);
    }

    private async Task<bool> UpdateAsync(KubeObject cached, CancellationToken cancellationToken)
    {
        var observed = await reader.ObserveWithOperationsAsync(cached.Key, cached, cancellationToken);
        return observed.Find(cached.Key) is { } live
            && Selects(live, observed)
            && await operations.UpdateAsync(live, observed, cancellationToken);
    }
}
