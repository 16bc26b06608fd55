using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;

namespace GitOpsKafka.Worker.Clusters.Healing;

/// <summary>
/// Records in the status whether a machine can reach the volumes of each unschedulable pod. Only the worker may read
/// PersistentVolumes and Nodes, but every process that plans needs the result.
/// </summary>
internal sealed class StrandedPodLoop(StatusWriter status, FailureObserver observer) : ClusterLoop
{
    public override LoopSettings Settings { get; } =
        new("find the machines of", ResourceKinds.Clusters) { Interval = TimeSpan.FromSeconds(15) };

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var nodes = ClusterNodes.Of(ReadableClusters.Read(item.Live), item.Observed).Nodes;
        var pods = new List<UnschedulablePod>();
        foreach (var node in nodes.Where(node => node.Pod is { NodeName: null, IsFailing: true, IsTerminating: false }))
        {
            var pod = item.Observed.Find(new ObjectKey(ResourceType.Pods, item.Live.Key.Namespace, node.Pod.Name))!;
            var cause = await observer.FindStrandingAsync(PodProblems.PvcsOf(pod, item.Observed), cancellationToken);
            if (cause is not null)
                pods.Add(new UnschedulablePod { Uid = pod.Uid, StrandedBy = cause.Length > 0 ? cause : null });
        }

        await status.WriteRecordAsync(item.Live, UnschedulablePod.Field, _ => pods, cancellationToken);
        return LoopResult.Done;
    }
}
