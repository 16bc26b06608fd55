using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Core.Kinds.Topics;

/// <summary>
/// An effect on a topic. The name of each case is stored in events, so it must not change. A closed hierarchy.
/// Immutable.
/// </summary>
public abstract record TopicEffect : Effect
{
    private TopicEffect() { }

    /// <summary>Creates a topic.</summary>
    /// <param name="Partitions">Null for the cluster's default.</param>
    /// <param name="ReplicationFactor">Null for the cluster's default.</param>
    public sealed record CreateTopic(
        string Topic,
        int? Partitions,
        int? ReplicationFactor,
        ImmutableSortedDictionary<string, string> Config
    ) : TopicEffect
    {
        public override string Describe()
        {
            var partitions = Partitions is null
                ? "the default number of partitions"
                : Print.Count(Partitions.Value, "partition");
            var factor = ReplicationFactor is null
                ? "the default replication factor"
                : $"replication factor {ReplicationFactor}";
            return $"create topic {Topic} with {partitions}, {factor}";
        }

        public override RiskClass Risk => RiskClass.Safe;
    }

    /// <summary>Changes the configuration of a topic.</summary>
    /// <param name="Changes">The new value of each key. Null removes the topic-level override.</param>
    public sealed record AlterTopicConfig(string Topic, ImmutableSortedDictionary<string, string?> Changes)
        : TopicEffect
    {
        public override string Describe() =>
            $"set on topic {Topic}: "
            + $"{string.Join(", ", Changes.Select(change => $"{change.Key}={change.Value ?? "<default>"}"))}";

        /// <summary>The risks depend on the previous values. See <see cref="TopicRisks"/>.</summary>
        public override RiskClass Risk => RiskClass.Safe;
    }

    public sealed record AddPartitions(string Topic, int From, int To) : TopicEffect
    {
        public override string Describe() => $"add partitions to topic {Topic}: {From} → {To}";

        /// <summary>A consumer that resets to the latest offset misses the first records of a new partition.</summary>
        public override RiskClass Risk => RiskClass.SkippedRecords;
    }

    /// <summary>Changes the replication factor of a topic.</summary>
    /// <param name="From">The current replica count of a partition that differs from the desired count.</param>
    /// <param name="Plan">The required moves; null while the replica placement is unknown.</param>
    public sealed record ChangeReplication(string Topic, int From, int To, MovePlan? Plan)
        : TopicEffect,
            IReplicaMoveEffect
    {
        /// <summary>
        /// Returns text such as <c>change replication factor of topic orders.v1: 1 → 3, copy 12 replicas to brokers 0,
        /// 1, 2 (1.2 GiB)</c>.
        /// </summary>
        public override string Describe() =>
            $"change replication factor of topic {Topic}: {From} → {To}"
            + Plan switch
            {
                { Replicas: > 0 } plan => $", copy {Print.Count(plan.Replicas, "replica")} to "
                    + $"{ScalingText.DescribeBrokers(plan.Moves.SelectMany(move => move.Added))}"
                    + ScalingText.DescribeSize(plan),
                { IsEmpty: false } plan =>
                    $", drop {Print.Count(plan.Moves.Sum(move => move.Removed.Length), "replica")} on "
                        + $"{ScalingText.DescribeBrokers(plan.Moves.SelectMany(move => move.Removed))}",
                { Blocked: [var blocked, ..] } => $", waiting: {blocked.Reason}",
                _ => "",
            };

        public override RiskClass Risk => To < From ? RiskClass.Availability : RiskClass.Safe;
    }

    public sealed record DeleteTopic(string Topic) : TopicEffect, ITopicDeletionEffect
    {
        public override string Describe() => $"delete topic {Topic} and its records";

        public override RiskClass Risk => RiskClass.DataLoss;
    }
}
