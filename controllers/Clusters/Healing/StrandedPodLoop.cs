using GitOpsKafka.Controllers.Scheduling;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.Clusters.Healing;

/// <summary>
/// Records on each unschedulable pod whether a machine can reach its volumes. Only the worker may read
/// PersistentVolumes and Nodes, but every process that plans needs the result.
/// </summary>
internal sealed class StrandedPodLoop(IKubernetesApi kubernetes, FailureObserver observer) : ClusterLoop
{
    public override LoopSettings Settings { get; } =
        new("find the machines of", ResourceKinds.Clusters) { Interval = TimeSpan.FromSeconds(15) };

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var nodes = ClusterNodes.Of(ReadableClusters.Read(item.Live), item.Observed).Nodes;
        foreach (var node in nodes.Where(node => node.Pod is { NodeName: null, IsFailing: true, IsTerminating: false }))
        {
            var pod = item.Observed.Find(new ObjectKey(ResourceType.Pods, item.Live.Key.Namespace, node.Pod.Name))!;
            var cause = await observer.FindStrandingAsync(PodProblems.PvcsOf(pod, item.Observed), cancellationToken);
            if (cause == pod.Annotation(PodProblems.StrandedAnnotation))
                continue;
            try
            {
                var patch = pod.ToAnnotationPatch(PodProblems.StrandedAnnotation, cause);
                await kubernetes.ApplyAsync(patch, ApplyOptions.WorkerPatch, cancellationToken);
            }
            catch (KubernetesApiException failure) when (failure.IsConflict)
            {
                // The pod was deleted in the meantime.
                return LoopResult.Retry;
            }
        }
        return LoopResult.Done;
    }
}
