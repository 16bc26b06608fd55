namespace GitOpsKafka.Core.Balancing.Moves;

/// <summary>
/// Computes the replication throttle for moving replicas. Kafka throttles every listed replica that is not in sync, so
/// only moving replicas are listed, and a replica that catches up after an outage is never slowed down. Pure. Source:
/// https://kafka.apache.org/documentation/#rep-throttle and <c>ReplicaManager.shouldLeaderThrottle</c>.
/// </summary>
public static class MoveThrottle
{
    /// <summary>
    /// The broker setting that limits what a leader of throttled replicas sends, in bytes per second.
    /// </summary>
    public const string LeaderRate = "leader.replication.throttled.rate";

    /// <summary>The broker setting that limits what a throttled follower receives, in bytes per second.</summary>
    public const string FollowerRate = "follower.replication.throttled.rate";

    /// <summary>The broker setting that limits the copies between its log directories, in bytes per second.</summary>
    public const string LogDirRate = "replica.alter.log.dirs.io.max.bytes.per.second";

    /// <summary>A topic setting with a comma-separated list of <c>partition:broker</c> entries.</summary>
    public const string LeaderReplicas = "leader.replication.throttled.replicas";

    /// <inheritdoc cref="LeaderReplicas"/>
    public const string FollowerReplicas = "follower.replication.throttled.replicas";

    /// <summary>A topic setting. The broker's value applies to topics that do not set it.</summary>
    public const string MinInSyncReplicas = "min.insync.replicas";

    private const string One = "1";

    /// <summary>
    /// A rate in bytes per second that no broker reaches. A quantity can be far larger, and the values that are
    /// computed from the rate must fit in a <see cref="long"/>.
    /// </summary>
    private const long MaxRateLimit = 1L << 50;

    /// <returns>
    /// The bytes per second that a broker may send or receive for moving replicas, or null for no limit.
    /// </returns>
    public static long? RateLimit(RebalancePolicy policy) =>
        policy.ThrottleBytesPerSecond.Value is > 0 and var rate ? (long)Math.Min(rate, MaxRateLimit) : null;

    /// <returns>The bytes per second that a replaced broker may replicate, or null for no limit.</returns>
    public static long? ReplacementLimit(RebalancePolicy policy) =>
        policy.ReplacementBytesPerSecond?.Value is > 0 and var rate ? (long)Math.Min(rate, MaxRateLimit) : null;

    public static ImmutableArray<string> TopicsOf(KafkaPlacementView view) =>
        [.. view.Partitions.Select(placed => placed.Partition.Topic).Distinct(StringComparer.Ordinal)];

    /// <summary>Returns the brokers that have a throttled replica of a topic which is not in sync.</summary>
    public static IEnumerable<int> FindCatchingUp(TopicView topic)
    {
        var throttled = topic.Config.GetValueOrDefault(FollowerReplicas)?.Split(',') ?? [];
        return from partition in topic.Partitions
            from broker in partition.Replicas.Except(partition.InSyncReplicas)
            where throttled.Contains($"{partition.Id}:{broker}")
            select broker;
    }

    /// <summary>
    /// Returns the topic configuration changes that throttle exactly the moving replicas without disrupting producers.
    /// </summary>
    /// <param name="topics">The topics, with their configuration.</param>
    /// <param name="moving">
    /// The reassignments that are in progress or about to start. The throttle is removed from a topic that has none.
    /// </param>
    /// <returns>
    /// The settings that differ from the live configuration, by topic. A null value deletes the setting.
    /// </returns>
    public static ImmutableSortedDictionary<string, ImmutableSortedDictionary<string, string?>> TopicConfigChanges(
        IEnumerable<TopicView> topics,
        IEnumerable<ReassignmentView> moving
    )
    {
        var byTopic = moving.ToLookup(move => move.Partition.Topic, StringComparer.Ordinal);
        return topics
            .Select(topic => KeyValuePair.Create(topic.Name, TopicConfigChanges(topic, [.. byTopic[topic.Name]])))
            .Where(changes => !changes.Value.IsEmpty)
            .ToImmutableSortedDictionary(StringComparer.Ordinal);
    }

    /// <summary>Returns the reassignments that Kafka will report after the batch starts.</summary>
    public static IEnumerable<ReassignmentView> ToReassignments(ImmutableArray<PartitionMove> batch) =>
        batch
            .Where(move => !move.Added.IsEmpty)
            .Select(move => new ReassignmentView(
                move.ToPartitionId(),
                [.. move.To, .. move.Removed],
                move.Added,
                move.Removed
            ));

    private static ImmutableSortedDictionary<string, string?> TopicConfigChanges(
        TopicView topic,
        ImmutableArray<ReassignmentView> moving
    )
    {
        var inSync = topic.Partitions.ToDictionary(partition => partition.Id, partition => partition.InSyncReplicas);
        // A throttled leader would also slow down an existing replica that is catching up.
        var leaders = moving.Where(move =>
            move.Replicas.Except(move.Adding).All(inSync.GetValueOrDefault(move.Partition.Number, []).Contains)
        );
        var desired = new[]
        {
            KeyValuePair.Create(LeaderReplicas, FormatReplicas(leaders, move => move.Replicas.Except(move.Adding))),
            KeyValuePair.Create(FollowerReplicas, FormatReplicas(moving, move => move.Adding)),
            KeyValuePair.Create(MinInSyncReplicas, DesiredMinInSyncReplicas(topic, moving)),
        };
        return desired
            .Where(setting => topic.Config.GetValueOrDefault(setting.Key) != setting.Value)
            .ToImmutableSortedDictionary(StringComparer.Ordinal);
    }

    /// <summary>
    /// Returns the <c>min.insync.replicas</c> that a topic needs during its moves. If the minimum exceeds the number of
    /// replicas, Kafka uses that number instead, including the replicas that are still being copied. A partition with a
    /// single replica would therefore reject writes while it moves. Its topic gets a minimum of 1 for that time, which
    /// was already the effective minimum. Source: <c>Partition.effectiveMinIsr</c>.
    /// </summary>
    /// <remarks>
    /// Kafka tracks the eligible leaders of a partition that has no in-sync replica, and clears them for the whole
    /// topic whenever the minimum changes. The partition would then get no leader even after its broker returns, so the
    /// minimum does not change in that state. At worst a value of 1 remains, which has no effect on single replicas.
    /// Source: KIP-966 and <c>ConfigurationControlManager.createClearElrRecordsAsNeeded</c>.
    /// </remarks>
    private static string? DesiredMinInSyncReplicas(TopicView topic, ImmutableArray<ReassignmentView> moving)
    {
        var current = topic.Config.GetValueOrDefault(MinInSyncReplicas);
        var added = moving
            .SelectMany(move => move.Adding.Select(broker => (move.Partition.Number, broker)))
            .ToHashSet();
        if (
            topic.Partitions.Any(partition =>
                partition.InSyncReplicas.IsEmpty
                || partition.Replicas.Count(broker => !added.Contains((partition.Id, broker))) != 1
            )
        )
            return current;
        return moving.Any(move => !move.Adding.IsEmpty && move.TargetReplicas.Length == 1) ? current ?? One
            : moving.IsEmpty && current == One && HasThrottledReplicas(topic) ? null
            : current;
    }

    public static bool HasThrottledReplicas(TopicView topic) =>
        topic.Config.ContainsKey(LeaderReplicas) || topic.Config.ContainsKey(FollowerReplicas);

    private static string? FormatReplicas(
        IEnumerable<ReassignmentView> moves,
        Func<ReassignmentView, IEnumerable<int>> replicas
    ) =>
        string.Join(
            ',',
            moves
                .OrderBy(move => move.Partition.Number)
                .SelectMany(move => replicas(move).Order().Select(broker => $"{move.Partition.Number}:{broker}"))
        )
            is { Length: > 0 } list
            ? list
            : null;
}
