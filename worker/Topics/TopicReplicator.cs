using GitOpsKafka.Clients.Kafka.Moving;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Worker.Topics;

/// <summary>
/// Changes the replication factor of a topic, one step per call. It takes turns with other reassignments in the same
/// cluster. Thread-safe.
/// </summary>
internal sealed class TopicReplicator(
    IKafkaAdminProvider admins,
    UncachedObserver observer,
    WatchCaches caches,
    MoveReporter reporter,
    TimeProvider time
)
{
    /// <param name="observed">Contains the state of the topic in Kafka.</param>
    /// <param name="mustWaitForMoves">
    /// Whether the caller has work that must wait until no replica of the topic is moving.
    /// </param>
    /// <returns>The result of the step; null if there is nothing to do.</returns>
    /// <exception cref="ServerApiException">A request to Kafka failed.</exception>
    public async Task<StepResult?> AdvanceAsync(
        ChangeRun run,
        ObservedState observed,
        bool mustWaitForMoves,
        CancellationToken cancellationToken
    )
    {
        var topic = (KafkaTopic)run.Desired.Value;
        if (observed.Topics[topic.ClusterKey].GetValueOrDefault(topic.TopicName) is not { } view)
            return null;
        if (!TopicReplicas.AreMoving(view) && TopicReplicas.FindMismatchedCount(topic, view) is null)
            return mustWaitForMoves && await HasManualMovesAsync(topic, view, cancellationToken)
                ? WaitForMoves(topic)
                : null;
        if (await FindClusterAsync(topic, cancellationToken) is not { } cluster)
            return new StepResult.Requeue("ClusterNotFound", $"{topic.ClusterKey} does not exist or cannot be parsed");
        var kafka = admins.For(topic.ClusterKey);
        var placement = await kafka.DescribePlacementAsync(cancellationToken);
        var removesFactor = run.Request.Deltas.Any(delta => delta is { Path: "spec.replicationFactor", After: null });
        switch (ReplicationStep.Next(topic, cluster, view, placement, FindLostBrokers(cluster), removesFactor))
        {
            case ReplicationStep.Move move:
                var limit = MoveThrottle.RateLimit(cluster.Spec.Rebalance);
                // The cluster's throttle may change during a copy that takes hours. A new mover applies the new limit
                // immediately.
                if (run.Mover is not { } mover || mover.BytesPerSecond != limit)
                    run.Mover = mover = new ReplicaMover(kafka, limit);
                await PinMinIsrAsync(run, kafka, topic, placement, move.Plan, cancellationToken);
                return await MoveAsync(run, mover, observed, placement, move, cancellationToken);
            case ReplicationStep.Cancel obsolete:
                return await CancelMovesAsync(run, kafka, obsolete.Partitions, cancellationToken);
            case ReplicationStep.RemoveThrottle:
                await new ReplicaThrottle(kafka).FinishTopicAsync(
                    topic.TopicName,
                    cluster.Spec.Rebalance,
                    placement,
                    cancellationToken
                );
                // A lagging broker keeps reporting the throttle, so only the first removal is checked immediately.
                return run.ThrottleRemovals++ == 0 ? new StepResult.Replan() : TopicWriter.WaitForReport;
            case ReplicationStep.Unreported:
                return TopicWriter.WaitForReport;
            case ReplicationStep.Wait wait:
                return new StepResult.Requeue(wait.Reason, wait.Explanation);
            case ReplicationStep.OtherMovesInProgress when mustWaitForMoves:
                return WaitForMoves(topic);
            default:
                return null;
        }
    }

    /// <summary>
    /// Finds reassignments without a throttle. Their extra replicas are no mismatch if the manifest omits the factor.
    /// </summary>
    private async Task<bool> HasManualMovesAsync(KafkaTopic topic, TopicView view, CancellationToken cancellationToken)
    {
        if (topic.Spec.ReplicationFactor is not null || !view.Partitions.Any(TopicReplicas.MayBeMoving))
            return false;
        var placement = await admins.For(topic.ClusterKey).DescribePlacementAsync(cancellationToken);
        return placement.Reassignments.Any(move => move.Partition.Topic == topic.TopicName);
    }

    private static StepResult.Requeue WaitForMoves(KafkaTopic topic) =>
        new("PartitionsMoving", $"waiting for the reassignment of partitions of topic {topic.TopicName} to finish");

    /// <summary>Without synced caches no broker counts as lost, so the change waits for all of them.</summary>
    private ImmutableSortedSet<int> FindLostBrokers(KafkaCluster cluster) =>
        caches.IsSynced
            ? ClusterNodes.Of(cluster, ObservedState.Unknown with { Objects = caches.Observe() }).LostBrokers
            : [];

    private async Task<KafkaCluster?> FindClusterAsync(KafkaTopic topic, CancellationToken cancellationToken) =>
        await observer.GetLiveAsync(topic.ClusterKey, cancellationToken) is { } live
            ? ResourceJson.TryRead<KafkaCluster>(live.Json)
            : null;

    /// <summary>
    /// Sets <c>min.insync.replicas</c> to 1 before a single replica is copied. Kafka counts replicas that are still
    /// being copied, so producers that needed only one replica would wait for the second. After the copy, the next pass
    /// detects the changed value and restores it.
    /// </summary>
    private static async Task PinMinIsrAsync(
        ChangeRun run,
        IKafkaAdmin kafka,
        KafkaTopic topic,
        KafkaPlacementView placement,
        MovePlan plan,
        CancellationToken cancellationToken
    )
    {
        if (!placement.Reassignments.IsEmpty || !plan.Moves.Any(move => move.From.Length == 1 && !move.Added.IsEmpty))
            return;
        var changes = ImmutableSortedDictionary<string, string?>.Empty.Add(MoveThrottle.MinInSyncReplicas, "1");
        await kafka.AlterTopicConfigAsync(topic.TopicName, changes, cancellationToken);
        run.RecordOnce(new TopicEffect.AlterTopicConfig(topic.TopicName, changes));
    }

    private async Task<StepResult> MoveAsync(
        ChangeRun run,
        ReplicaMover mover,
        ObservedState observed,
        KafkaPlacementView placement,
        ReplicationStep.Move move,
        CancellationToken cancellationToken
    )
    {
        var topic = (KafkaTopic)run.Desired.Value;
        // Replicas move only toward a factor that the manifest sets.
        var step = ScalingText.DescribeStep(topic.TopicName, topic.Spec.ReplicationFactor!.Value);
        var statistics = RemainingMoves.Of(placement with { Reassignments = move.InProgress }, move.Plan);
        if (await mover.TakeStepAsync(placement, move.Plan, cancelFor: null, cancellationToken) is MoveStep.Begin begin)
        {
            if (begin is { Moves.IsEmpty: true, Errors: [var error, ..] })
                return new StepResult.Requeue(
                    "PartitionsNotMoved",
                    $"{error.Partition} cannot be reassigned: {error.Message}"
                );
            var live = observed.Find(run.Desired.Manifest.Key);
            await reporter.ReportBatchStartedAsync(run, live, step, statistics, begin.Moves);
            return new StepResult.Replan();
        }

        await reporter.ReportCopyProgressAsync(run, step, statistics, cancellationToken);
        var allMoves = RemainingMoves.Of(placement, move.Plan);
        var otherMovesText = move.InProgress.IsEmpty
            ? $"; waiting for other reassignments to finish: {allMoves.MovingSummary}"
            : "";
        return new StepResult.Requeue("Progressing", $"{step}: {run.Moves.Describe(statistics, time)}{otherMovesText}")
        {
            Progress = $"{allMoves.Partitions} {allMoves.Bytes}",
            IsQueued = move.InProgress.IsEmpty,
        };
    }

    /// <summary>
    /// Cancels obsolete reassignments. Kafka rejects the cancellation while only the new replicas are in sync. The
    /// change then waits, as it does for any other rejection.
    /// </summary>
    private static async Task<StepResult> CancelMovesAsync(
        ChangeRun run,
        IKafkaAdmin kafka,
        ImmutableArray<PartitionId> obsolete,
        CancellationToken cancellationToken
    )
    {
        var errors = await kafka.CancelReassignmentsAsync(obsolete, cancellationToken);
        if (errors.Length == obsolete.Length)
            return new StepResult.Requeue(
                "PartitionsNotMoved",
                $"Kafka did not cancel the reassignment of {errors[0].Partition}: {errors[0].Message}"
            );
        run.CompletedSteps.Add($"cancel {Print.Count(obsolete.Length - errors.Length, "obsolete reassignment")}");
        return new StepResult.Replan();
    }
}
