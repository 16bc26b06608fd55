using GitOpsKafka.Core.Canary;

namespace GitOpsKafka.Worker.Clusters.Canary;

/// <summary>
/// Creates, repairs and deletes the canary topic of a cluster. <see cref="CanaryTopicPlanner"/> decides each step.
/// Thread-safe.
/// </summary>
internal sealed class CanaryTopicReconciler(
    IKafkaAdminProvider kafka,
    TimeProvider time,
    ILogger<CanaryTopicReconciler> logger
)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    /// <summary>The delay after a step, which is often followed by another step.</summary>
    private static readonly TimeSpan StepDelay = TimeSpan.FromSeconds(1);

    /// <summary>A previous owner of the cluster may create the topic just after this worker has deleted it.</summary>
    private static readonly TimeSpan RemovalInterval = TimeSpan.FromMinutes(10);

    private static readonly TimeSpan RemovalRetryDelay = TimeSpan.FromSeconds(30);

    /// <summary>How long brokers count as unused, because finding them requires the metadata of all topics.</summary>
    private static readonly TimeSpan UnusedBrokersLifetime = TimeSpan.FromMinutes(1);

    private readonly FailureLog _failures = new("reconcile the canary topic of", time, logger);

    /// <summary>Takes the next step toward the desired state of the topic.</summary>
    /// <param name="findTarget">Returns the current state of the cluster, or null if it must not be changed.</param>
    /// <returns>The time until the next step.</returns>
    public async Task<TimeSpan> MaintainAsync(
        ResourceKey cluster,
        Func<CanaryTarget?> findTarget,
        CanaryTopicState state,
        CancellationToken cancellationToken
    )
    {
        var step = await TakeStepAsync(cluster, findTarget, state, cancellationToken);
        if (step is CanaryTopicStep.None)
            state.PostponedAt = null;
        else if (step is CanaryTopicStep.Postpone)
            state.PostponedAt ??= time.GetTimestamp();
        return step is CanaryTopicStep.None or CanaryTopicStep.Postpone ? Interval : StepDelay;
    }

    /// <summary>Deletes the topic if it exists.</summary>
    /// <param name="confirm">Returns whether the canary is certainly disabled. It precedes each deletion.</param>
    /// <returns>The time until the next check.</returns>
    public async Task<TimeSpan> RemoveAsync(
        ResourceKey cluster,
        CanaryTarget? target,
        Func<CancellationToken, Task<bool>> confirm,
        CancellationToken cancellationToken
    )
    {
        if (target is not { HasReadyBroker: true, IsSuspended: false, Policy.AllowsDeletion: true })
            return RemovalRetryDelay;
        var exists = false;
        try
        {
            var admin = kafka.For(cluster);
            exists = await FindTopicAsync(admin, cancellationToken) is not null;
            if (exists && !await confirm(cancellationToken))
                return RemovalRetryDelay;
            if (exists && await admin.DeleteTopicAsync(CanaryTopic.Name, cancellationToken))
                logger.CanaryTopicChanged(cluster, "deleted it, because the canary is disabled");
            return RemovalInterval;
        }
        catch (ServerApiException failure) when (exists)
        {
            _failures.Report(cluster, failure);
            return RemovalRetryDelay;
        }
        catch (ServerApiException failure)
        {
            // Most clusters never had a canary, and the health check reports that Kafka is unreachable.
            logger.CanaryRequestFailed(cluster, failure.Message);
            return RemovalRetryDelay;
        }
    }

    private async Task<CanaryTopicStep> TakeStepAsync(
        ResourceKey cluster,
        Func<CanaryTarget?> findTarget,
        CanaryTopicState state,
        CancellationToken cancellationToken
    )
    {
        var isOverdue =
            state.PostponedAt is { } start && time.GetElapsedTime(start) >= CanaryTopicPlanner.MaxPostponement;
        if (findTarget() is not { HasReadyBroker: true, IsSuspended: false } target)
            return new CanaryTopicStep.None();
        try
        {
            var admin = kafka.For(cluster);
            var brokers = (await admin.DescribeClusterAsync(cancellationToken)).Brokers;
            var topic = await FindTopicAsync(admin, cancellationToken);
            if (time.GetElapsedTime(state.UnusedBrokersReadAt) >= UnusedBrokersLifetime)
                state.UnusedBrokers = [];
            var step = Plan(brokers, topic);
            if (target.Policy.AllowsReplicaMoves && step is (CanaryTopicStep.AddPartitions or CanaryTopicStep.Reassign))
            {
                state.UnusedBrokers = CanaryTopicPlanner.FindUnusedBrokers(
                    await admin.DescribePlacementAsync(cancellationToken)
                );
                state.UnusedBrokersReadAt = time.GetTimestamp();
                // Kafka may have taken long to respond, and a drain may have started in that time.
                step = Plan(brokers, topic);
            }

            if (await ApplyAsync(admin, step, cancellationToken) is { } description)
                logger.CanaryTopicChanged(cluster, description);
            _failures.Clear(cluster);
            return step;
        }
        catch (ServerApiException failure)
        {
            _failures.Report(cluster, failure);
            return new CanaryTopicStep.None();
        }

        CanaryTopicStep Plan(ImmutableArray<BrokerView> brokers, TopicView? topic)
        {
            if (findTarget() is not { } current)
                return new CanaryTopicStep.None();
            current = current with { UnusedBrokers = state.UnusedBrokers };
            return CanaryTopicPlanner.Next(current, brokers, topic, isOverdue);
        }
    }

    /// <returns>What was changed; null if the step changes nothing.</returns>
    private static async Task<string?> ApplyAsync(
        IKafkaAdmin admin,
        CanaryTopicStep step,
        CancellationToken cancellationToken
    )
    {
        switch (step)
        {
            case CanaryTopicStep.Create(var partitions, var replicas, var config):
                await admin.CreateTopicAsync(CanaryTopic.Name, partitions, replicas, config, cancellationToken);
                return $"created it with {Print.Count(partitions, "partition")}";
            case CanaryTopicStep.Configure(var changes):
                await admin.AlterTopicConfigAsync(CanaryTopic.Name, changes, cancellationToken);
                return $"set {string.Join(", ", changes.Select(change => $"{change.Key}={change.Value}"))}";
            case CanaryTopicStep.AddPartitions(var count):
                await admin.IncreasePartitionsAsync(CanaryTopic.Name, count, cancellationToken);
                return $"increased the partition count to {count}";
            case CanaryTopicStep.Reassign(var placements):
                ThrowIfAny(await admin.ReassignAsync(placements, cancellationToken));
                return $"reassigned {Print.Count(placements.Length, "partition")}";
            case CanaryTopicStep.ElectLeaders(var partitions):
                ThrowIfAny(await admin.ElectPreferredLeadersAsync(partitions, cancellationToken));
                return $"elected the preferred leaders of {Print.Count(partitions.Length, "partition")}";
            default:
                return null;
        }
    }

    private static async Task<TopicView?> FindTopicAsync(IKafkaAdmin admin, CancellationToken cancellationToken) =>
        (await admin.DescribeTopicsAsync([CanaryTopic.Name], cancellationToken)).GetValueOrDefault(CanaryTopic.Name);

    private static void ThrowIfAny(ImmutableArray<PartitionError> errors)
    {
        if (errors is [var first, ..])
            throw new ServerApiException(isRejection: false, $"{first.Partition}: {first.Message}");
    }
}
