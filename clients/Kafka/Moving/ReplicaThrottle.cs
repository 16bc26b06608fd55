using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Clients.Kafka.Moving;

/// <summary>
/// Sets and removes the throttles for reassignments and for moves between log directories. The broker rates are set
/// first and removed last, so if no broker has a rate, no topic is throttled either. Not thread-safe.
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
        await SetRatesAsync(bytesPerSecond ?? long.MaxValue, _ => true, cancellationToken);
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
    /// <param name="bytesPerSecond">Null removes the rate.</param>
    public Task SetRatesAsync(long? bytesPerSecond, Func<int, bool> isSelected, CancellationToken cancellationToken) =>
        WriteRatesAsync(RateKeys, bytesPerSecond, isSelected, cancellationToken);

    /// <summary>Sets the rate for moves between log directories on all live brokers, or removes it for null.</summary>
    public Task SetLogDirRateAsync(long? bytesPerSecond, CancellationToken cancellationToken) =>
        WriteRatesAsync([MoveThrottle.LogDirRate], bytesPerSecond, _ => true, cancellationToken);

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

    /// <summary>Returns whether any live broker has a per-broker rate for reassignments.</summary>
    public Task<bool> IsSetAsync(CancellationToken cancellationToken) => HasRateAsync(RateKeys, cancellationToken);

    /// <summary>Like <see cref="IsSetAsync"/>, but the rate for log directories counts too.</summary>
    public Task<bool> IsAnySetAsync(CancellationToken cancellationToken) =>
        HasRateAsync([.. RateKeys, MoveThrottle.LogDirRate], cancellationToken);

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

    private async Task<bool> HasRateAsync(string[] keys, CancellationToken cancellationToken) =>
        (await kafka.DescribeBrokerConfigsAsync(cancellationToken)).Brokers.Values.Any(settings =>
            keys.Any(name => settings.GetValueOrDefault(name)?.PerBroker is not null)
        );

    private async Task WriteRatesAsync(
        string[] keys,
        long? bytesPerSecond,
        Func<int, bool> isSelected,
        CancellationToken cancellationToken
    )
    {
        var rate = bytesPerSecond?.ToString(CultureInfo.InvariantCulture);
        var change = keys.ToDictionary(name => name, _ => rate, StringComparer.Ordinal);
        foreach (var (broker, settings) in (await kafka.DescribeBrokerConfigsAsync(cancellationToken)).Brokers)
        {
            if (isSelected(broker) && keys.Any(name => settings.GetValueOrDefault(name)?.PerBroker != rate))
                await kafka.AlterBrokerConfigAsync(broker, change, cancellationToken);
        }
    }
}
