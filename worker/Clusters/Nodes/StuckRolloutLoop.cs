using GitOpsKafka.Core.Kinds.Clusters;

namespace GitOpsKafka.Worker.Clusters.Nodes;

/// <summary>
/// Deletes the pod of a <see cref="StuckRollout"/> in place of the StatefulSet controller. Like that controller, it
/// depends on no change or suspension, because the template that it rolls out is already written.
/// </summary>
internal sealed class StuckRolloutLoop(IKubernetesApi kubernetes) : ControlLoop
{
    public override LoopSettings Settings { get; } =
        new("continue the rollout of", ResourceType.StatefulSets) { Interval = TimeSpan.FromSeconds(30) };

    /// <summary>A manual edit can give nodes a rolling update too, but they restart only after safety checks.</summary>
    public override bool Selects(KubeObject live, ObservedState observed) =>
        !live.IsTerminating && StuckRollout.IsRolling(live) && OwnerOf(live)?.Kind != KafkaCluster.KindName;

    public override ResourceKey? OwnerOf(KubeObject live) => StatefulSetMembers.ResourceOf(live);

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var last = item.State<LastPoll>();
        var pod = StuckRollout.FindPod(item.Live, item.Observed);
        // A controller without the bug deletes the pod within moments, so it must be found in two consecutive polls.
        if (pod is not null && pod.Uid == last.Uid)
            await PodGate.RemoveStatelessAsync(kubernetes, pod, cancellationToken);
        last.Uid = pod?.Uid;
        return LoopResult.Done;
    }

    private sealed class LastPoll
    {
        public string? Uid { get; set; }
    }
}
