using System.Collections.Immutable;
using GitOpsKafka.Contracts;
using GitOpsKafka.Platform.Balancing;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Adapters.Kafka.Moving;

/// <summary>
/// Sets and removes the replication throttle for reassignments. The broker rates are set first and removed last, so if
/// no broker has a rate, no topic is throttled either. Not thread-safe.
/// </summary>
public sealed class ReplicaThrottle(IKafkaAdmin kafka)
{
    private static readonly string[] RateKeys = [MoveThrottle.LeaderRate, MoveThrottle.FollowerRate];

    private static readonly string[] TopicKeys =
    [
        MoveThrottle.LeaderReplicas,
        MoveThrottle.FollowerReplicas,
        MoveThrottle.MinInSyncReplicas,
    ];

    private readonly Dictionary<(string Topic, string Name), string?> _written = [];

    /// <summary>Sets the rate on all brokers, and the throttled replicas on the topics.</summary>
    /// <param name="bytesPerSecond">
    /// Null for no limit. A rate is set even then, because it shows that topics may still list throttled replicas after
    /// a crash.
    /// </param>
    /// <param name="topics">
    /// All topics of the cluster. The throttle is removed from those without a reassignment.
    /// </param>
    public async Task SetAsync(
        long? bytesPerSecond,
        ImmutableArray<string> topics,
        IReadOnlyCollection<ReassignmentView> moving,
        CancellationToken cancellationToken
    )
    {
        await SetRatesAsync($"{bytesPerSecond ?? long.MaxValue}", _ => true, cancellationToken);
        await SetThrottledReplicasAsync(topics, moving, cancellationToken);
    }

    /// <summary>
    /// Removes the throttle of one topic. If other reassignments are in progress, or a replaced broker may be
    /// throttled, the broker rates stay until those finish.
    /// </summary>
    public Task FinishTopicAsync(
        string topic,
        RebalancePolicy policy,
        KafkaPlacementView placement,
        CancellationToken cancellationToken
    ) =>
        placement.Reassignments.IsEmpty && policy.ReplacementBytesPerSecond is null
            ? RemoveAsync(MoveThrottle.TopicsOf(placement), cancellationToken)
            : SetThrottledReplicasAsync([topic], [], cancellationToken);

    /// <summary>Changes the rate of some brokers, and keeps the throttled replicas.</summary>
    public Task SetRatesAsync(long bytesPerSecond, Func<int, bool> isSelected, CancellationToken cancellationToken) =>
        SetRatesAsync($"{bytesPerSecond}", isSelected, cancellationToken);

    /// <summary>
    /// Sets the throttled replicas of these topics to exactly the replicas that are being reassigned.
    /// </summary>
    public async Task SetThrottledReplicasAsync(
        ImmutableArray<string> topics,
        IReadOnlyCollection<ReassignmentView> moving,
        CancellationToken cancellationToken
    )
    {
        if (topics.IsEmpty)
            return;
        var movingTopics = moving.Select(move => move.Partition.Topic).ToHashSet(StringComparer.Ordinal);
        var described = (await kafka.DescribeTopicsAsync(topics, cancellationToken)).Values;
        var current = described.Select(topic => movingTopics.Contains(topic.Name) ? topic : WithOwnSettings(topic));
        foreach (var (topic, changes) in MoveThrottle.TopicConfigChanges(current, moving))
        {
            await kafka.AlterTopicConfigAsync(topic, changes, cancellationToken);
            foreach (var (name, value) in changes)
                _written[(topic, name)] = value;
        }
    }

    public async Task RemoveAsync(ImmutableArray<string> topics, CancellationToken cancellationToken)
    {
        await SetThrottledReplicasAsync(topics, [], cancellationToken);
        await SetRatesAsync(null, _ => true, cancellationToken);
    }

    /// <summary>
    /// Removes the rate from the given brokers only. The other brokers may need theirs for reassignments that another
    /// client started.
    /// </summary>
    public Task RemoveRatesAsync(ImmutableSortedSet<int> brokers, CancellationToken cancellationToken) =>
        SetRatesAsync(null, brokers.Contains, cancellationToken);

    /// <summary>Returns whether any live broker has a per-broker throttle rate.</summary>
    public async Task<bool> IsSetAsync(CancellationToken cancellationToken) =>
        (await kafka.DescribeBrokerConfigsAsync(cancellationToken)).Brokers.Values.Any(settings =>
            RateKeys.Any(name => settings.GetValueOrDefault(name)?.PerBroker is not null)
        );

    /// <summary>Adds the settings that this instance has written, because a broker may not report them yet.</summary>
    private TopicView WithOwnSettings(TopicView topic)
    {
        var config = topic.Config;
        foreach (var name in TopicKeys)
        {
            if (!config.ContainsKey(name) && _written.GetValueOrDefault((topic.Name, name)) is { } value)
                config = config.Add(name, value);
        }

        return topic with
        {
            Config = config,
        };
    }

    private async Task SetRatesAsync(string? rate, Func<int, bool> isSelected, CancellationToken cancellationToken)
    {
        foreach (var (broker, settings) in (await kafka.DescribeBrokerConfigsAsync(cancellationToken)).Brokers)
        {
            if (isSelected(broker) && RateKeys.Any(name => settings.GetValueOrDefault(name)?.PerBroker != rate))
                await kafka.AlterBrokerConfigAsync(
                    broker,
                    RateKeys.ToDictionary(name => name, _ => rate, StringComparer.Ordinal),
                    cancellationToken
                );
        }
    }
}
