using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Core.Balancing.Goals;

/// <summary>
/// Moves replicas so that no broker holds much more than its share of one topic. Replica counts do not become less
/// even.
/// </summary>
internal static class TopicGoal
{
    /// <returns>Whether any replica moved.</returns>
    public static bool Improve(MoveDraft draft)
    {
        var moved = false;
        for (var topic = 0; topic < draft.Index.Topics.Length; topic++)
        {
            foreach (var from in draft.Index.EligibleBrokers)
            {
                while (
                    draft.ExceedsTopicShare(draft.Current.TopicReplicas(topic, from), draft.TopicShare(topic, from))
                    && TryImproveOnce(draft, topic, from)
                )
                    moved = true;
            }
        }

        return moved;
    }

    /// <summary>
    /// Returns whether one more replica of the partition's topic would exceed the broker's tolerated share.
    /// </summary>
    public static bool WouldExceedTopicShare(MoveDraft draft, int partition, int broker) =>
        draft.Index.Topic[partition] is var topic
        && draft.ExceedsTopicShare(draft.Current.TopicReplicas(topic, broker) + 1, draft.TopicShare(topic, broker));

    private static bool TryImproveOnce(MoveDraft draft, int topic, int from)
    {
        var candidates = draft
            .ExchangeablePartitions(from, isDue: true)
            .FindAll(partition => draft.Index.Topic[partition] == topic);
        if (candidates.Count == 0)
            return false;
        var reason = MoveReasons.TopicReplicas(draft, topic, from);
        var brokers = draft
            .Index.EligibleBrokers.Where(to => !WouldExceedTopicShare(draft, candidates[0], to))
            .OrderBy(to => draft.Current.TopicReplicas(topic, to))
            .ThenBy(draft.ReplicaSurplus)
            .ThenBy(to => to);
        foreach (var to in brokers)
        {
            if (
                FindCheapest(draft, candidates.Where(partition => draft.CanExchange(partition, from, to)), from, to)
                is not { } outgoing
            )
                continue;
            var counterpart = draft.CanTransferReplica(from, to) ? null : FindCounterpart(draft, topic, from, to);
            if (counterpart is null && !draft.CanTransferReplica(from, to))
                continue;
            draft.Move(outgoing, from, to, reason);
            if (counterpart is { } incoming)
                draft.Move(incoming, to, from, reason);
            return true;
        }

        return false;
    }

    /// <summary>
    /// Returns the replica that moves in the opposite direction. It must not push another topic over its share.
    /// </summary>
    private static int? FindCounterpart(MoveDraft draft, int topic, int from, int to) =>
        FindCheapest(
            draft,
            draft
                .ExchangeablePartitions(to, isDue: true)
                .Where(partition =>
                    draft.Index.Topic[partition] != topic
                    && !WouldExceedTopicShare(draft, partition, from)
                    && draft.CanExchange(partition, to, from)
                ),
            to,
            from
        );

    private static int? FindCheapest(MoveDraft draft, IEnumerable<int> partitions, int from, int to) =>
        partitions
            .Select(partition =>
                (
                    Copies: draft.Current.AddedCopies(partition, from, to),
                    Bytes: draft.Index.Bytes[partition],
                    Partition: (int?)partition
                )
            )
            .Order()
            .FirstOrDefault()
            .Partition;
}
