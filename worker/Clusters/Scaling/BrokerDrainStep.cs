using GitOpsKafka.Clients.Kafka.Moving;
using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Scaling;
using GitOpsKafka.Worker.Clusters.Nodes;

namespace GitOpsKafka.Worker.Clusters.Scaling;

/// <summary>
/// Removes brokers in a scale-in. It moves their replicas to the other brokers, stops them when Kafka reports that they
/// are empty, and then unregisters them. Each pass decides from the live state, so a partition that is assigned to a
/// leaving broker late is also moved.
/// </summary>
internal sealed class BrokerDrainStep(
    IKafkaAdminProvider kafka,
    PartitionReassigner reassigner,
    ObjectWriter writer,
    PodGate pods,
    RemovedBrokerCleaner cleaner,
    StatusWriter status,
    TimeProvider time
) : IClusterStep
{
    /// <summary>The time within which a running kubelet reports that a pod has terminated.</summary>
    private static readonly TimeSpan KubeletReportTimeout = TimeSpan.FromMinutes(1);

    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        if (
            run.FindEffect<ClusterEffect.MovePartitions>() is not { Scaling: { Leaving.IsEmpty: false } scaling } moves
            || MustRestartFirst(run)
        )
            return new ClusterStepResult.Continue();
        try
        {
            return moves.IsDrained
                ? await RemoveBrokersAsync(run, scaling, cancellationToken)
                : await reassigner.AdvanceAsync(run, moves, operation: null, cancellationToken)
                    ?? new ClusterStepResult.Wait(
                        $"Kafka to report no replicas on {ScalingText.DescribeBrokers(scaling.Leaving)}"
                    );
        }
        catch (ServerApiException failure) when (!failure.IsRejection)
        {
            return new ClusterStepResult.Wait($"Kafka to respond ({failure.Message})");
        }
    }

    /// <summary>
    /// Returns whether a restart must precede the drain. Nodes normally restart after the scale-in, so that no leaving
    /// broker restarts needlessly. A node that is down may need the restart to recover, however, and data cannot move
    /// without it. Other unready nodes do not count: the restart would only wait for them, and a node whose machine is
    /// lost never returns.
    /// </summary>
    private static bool MustRestartFirst(ClusterRun run) =>
        run.FindEffect<ClusterEffect.RestartNodes>() is { } restart
        && run.Nodes.Nodes.Any(node =>
            node.Pod is { IsDownOrNeverStarted: true, IsTerminating: false } && restart.Pods.Contains(node.Pod.Name)
        );

    private async Task<ClusterStepResult> RemoveBrokersAsync(
        ClusterRun run,
        BrokerScaling scaling,
        CancellationToken cancellationToken
    )
    {
        if (run.Change!.Effects.OfType<ClusterEffect.EndBrokers>().FirstOrDefault() is { } removal)
        {
            var leaving = run.Nodes.Nodes.Where(node => node.IsBroker && removal.Brokers.Contains(node.NodeId));
            if (await pods.CheckRemovalAsync(run, leaving.Select(node => node.Pod.Name), cancellationToken) is { } held)
                return held with { IsIntentional = true };
            await RemoveThrottleAsync(run, scaling.Leaving, cancellationToken);
            await writer.ApplyAsync(new Effect.ApplyObject(removal.StatefulSet, Exists: true, []), cancellationToken);
            run.CompletedSteps.Add($"remove {ScalingText.DescribeBrokers(removal.Brokers)}");
            return new ClusterStepResult.Replan();
        }

        if (
            run.Nodes.Nodes.Any(node =>
                node.IsBroker && scaling.Leaving.Contains(node.NodeId) && !IsMachineLost(run, node)
            )
        )
            return new ClusterStepResult.Wait($"{ScalingText.DescribeBrokers(scaling.Leaving)} to terminate");
        await cleaner.CleanUpAsync(run.Cluster, scaling.Leaving, run.Observed, cancellationToken);
        await status.WriteRecordAsync(
            run.Live!,
            ScalingRecord.Field,
            _ => scaling.RecordAfterRemoval,
            cancellationToken
        );
        return new ClusterStepResult.Replan();
    }

    /// <summary>
    /// Removes the throttle while the leaving brokers still run, because the rate of a stopped broker cannot be
    /// removed. Reassignments between the remaining brokers keep their throttle.
    /// </summary>
    private Task RemoveThrottleAsync(
        ClusterRun run,
        ImmutableSortedSet<int> leaving,
        CancellationToken cancellationToken
    )
    {
        var placement = run.Observed.Placements[run.Cluster.Key];
        var throttle = run.Mover?.Throttle ?? new ReplicaThrottle(kafka.For(run.Cluster.Key));
        return placement.Reassignments.IsEmpty
            ? throttle.RemoveAsync(MoveThrottle.TopicsOf(placement), cancellationToken)
            : throttle.SetRatesAsync(bytesPerSecond: null, leaving.Contains, cancellationToken);
    }

    /// <summary>
    /// Returns whether the machine of a broker is lost: the grace period has expired, Kafka no longer lists the broker,
    /// and the kubelet has not reported its termination.
    /// </summary>
    private bool IsMachineLost(ClusterRun run, ClusterNode node) =>
        node.IsBeingRemoved
        && !run.Observed.Placements[run.Cluster.Key].Cluster.Brokers.Any(broker => broker.Id == node.NodeId)
        && run.Observed.Find(new ObjectKey(ResourceType.Pods, run.Desired.Key.Namespace, node.Pod.Name))
            ?.At("metadata", "deletionTimestamp")
            ?.GetDateTimeOffset() + KubeletReportTimeout
            < time.GetUtcNow();
}
