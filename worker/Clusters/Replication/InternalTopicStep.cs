using GitOpsKafka.Clients.Kafka.Moving;
using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Replication;
using GitOpsKafka.Worker.Clusters.Upgrades;

namespace GitOpsKafka.Worker.Clusters.Replication;

/// <summary>
/// Raises the replication of Kafka's internal topics. It decides from Kafka's state in every pass, so it can be killed at
/// any point. It delays the later steps only while it can make progress, because a restart may repair a broker.
/// </summary>
internal sealed class InternalTopicStep(IKafkaAdminProvider kafka, MetadataFactsCache facts, MoveReporter reporter)
    : IClusterStep
{
    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        var isPlanned = run.FindEffect<ClusterEffect.ReplicateInternalTopics>() is not null;
        // The status may not list a new topic yet.
        var isEdited =
            run is { AreInternalTopicsMet: false, Request.Operation: ChangeOperation.Update }
            && (InternalTopics.AreEditedBy(run.Request.Deltas) || run.Request.Deltas.Any(MayAddBrokers));
        if (!isPlanned && !isEdited)
            return new ClusterStepResult.Continue();
        if (run.Nodes.Roles.Any(role => role.Ready < role.Desired))
            return isPlanned ? run.WaitAside("all nodes to be ready") : new ClusterStepResult.Continue();

        try
        {
            if (await AdvanceAsync(run, cancellationToken) is { } result)
                return result;
        }
        catch (ServerApiException failure)
        {
            return run.WaitAside($"Kafka to replicate its internal topics ({failure.Message})");
        }

        run.AreInternalTopicsMet = true;
        return isPlanned
            ? run.WaitAside("all replicas of the internal topics to be in sync")
            : new ClusterStepResult.Continue();
    }

    /// <summary>The replication of the internal topics follows the number of brokers, up to three.</summary>
    private static bool MayAddBrokers(FieldDelta delta) =>
        (delta.Path == "spec.brokers.replicas" && delta.Before?.GetInt32() is not >= 3)
        || delta.Path.StartsWith("spec.brokerPools", StringComparison.Ordinal);

    /// <returns>Null if there is nothing to write.</returns>
    private async Task<ClusterStepResult?> AdvanceAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        var (admin, live) = (kafka.For(run.Cluster.Key), run.Live!);
        var clusterId = (await admin.DescribeClusterAsync(cancellationToken)).ClusterId;
        if (clusterId != live.Status.ClusterId)
            return run.WaitAside($"status.clusterId to match the cluster that responds ({clusterId})");
        var topics = await admin.DescribeTopicsAsync(InternalTopics.Names, cancellationToken);
        facts.Set(live, topics);
        var planned = run.FindEffect<ClusterEffect.ReplicateInternalTopics>()?.Goals ?? [];
        foreach (var goal in InternalTopics.GoalsOf(run.Cluster))
        {
            if (topics.GetValueOrDefault(goal.Topic) is not { Partitions.IsEmpty: false } topic)
                continue;

            var status = InternalTopics.StatusOf(topic);
            if (
                status.ReplicationFactor < goal.Factor
                || (planned.Contains(goal) && MoveThrottle.HasThrottledReplicas(topic))
            )
            {
                // Nothing can be copied, and a new minimum would clear the eligible leaders (KIP-966).
                return topic.Partitions.FirstOrDefault(partition => partition.Leader is null) is { } offline
                    ? run.WaitAside($"{topic.Name}-{offline.Id} to have a leader")
                    : await CopyAsync(run, goal, status, cancellationToken);
            }

            if (goal.LacksMinIsr(status) && InternalTopics.IsSettled(topic))
            {
                await SetMinIsrAsync(run, goal, goal.InheritsMinIsr ? null : $"{goal.MinIsr}", cancellationToken);
                return new ClusterStepResult.Wait($"the brokers to apply the minimum of {goal.Topic}");
            }
        }

        return null;
    }

    private async Task<ClusterStepResult> CopyAsync(
        ClusterRun run,
        InternalTopicGoal goal,
        InternalTopicStatus status,
        CancellationToken cancellationToken
    )
    {
        var admin = kafka.For(run.Cluster.Key);
        var placement = await admin.DescribePlacementAsync(cancellationToken);
        if (run.Cluster.BrokerIds().Except(placement.Cluster.Brokers.Select(broker => broker.Id)).Count > 0)
            return run.WaitAside("Kafka to list all brokers");
        var plan = InternalTopics.PlanMoves(goal, run.Cluster, placement);
        if (plan.Blocked is [var obstacle, ..])
            return run.WaitAside($"room for more replicas ({obstacle})");
        if (plan.IsEmpty && !placement.Reassignments.Any(move => move.Partition.Topic == goal.Topic))
        {
            await new ReplicaThrottle(admin).FinishTopicAsync(
                goal.Topic,
                run.Cluster.Spec.Rebalance,
                placement,
                cancellationToken
            );
            return new ClusterStepResult.Wait($"the brokers to report the replicas of {goal.Topic}");
        }

        // Kafka counts the replicas that it still copies, so it would reject commits until the second one is in sync.
        if (
            placement.Reassignments.IsEmpty
            && status is { ReplicationFactor: 1, MinInSyncReplicas: not 1 }
            && goal.MinIsr > 1
        )
            await SetMinIsrAsync(run, goal, "1", cancellationToken);

        run.Mover ??= new ReplicaMover(admin, MoveThrottle.RateLimit(run.Cluster.Spec.Rebalance));
        var step = await run.Mover.TakeStepAsync(placement, plan, cancelFor: null, cancellationToken);
        var (description, remaining) = (
            ScalingText.DescribeStep(goal.Topic, goal.Factor),
            RemainingMoves.Of(placement, plan)
        );
        if (step is not MoveStep.Begin begin)
        {
            await reporter.ReportCopyProgressAsync(run, description, remaining, cancellationToken);
            return new ClusterStepResult.Wait($"the replicas of {goal.Topic} to be copied")
            {
                Progress = $"{remaining.Partitions} {remaining.Bytes}",
            };
        }

        if (begin is { Moves.IsEmpty: true, Errors: [var error, ..] })
            return run.WaitAside($"Kafka to move {error.Partition}: {error.Message}");

        await reporter.ReportBatchStartedAsync(run, run.Live, description, remaining, begin.Moves);
        return new ClusterStepResult.Replan();
    }

    private async Task SetMinIsrAsync(
        ClusterRun run,
        InternalTopicGoal goal,
        string? value,
        CancellationToken cancellationToken
    )
    {
        var changes = ImmutableSortedDictionary<string, string?>.Empty.Add(MoveThrottle.MinInSyncReplicas, value);
        await kafka.For(run.Cluster.Key).AlterTopicConfigAsync(goal.Topic, changes, cancellationToken);
        run.RecordOnce($"set on topic {goal.Topic}: {MoveThrottle.MinInSyncReplicas}={value ?? "<default>"}");
    }
}
