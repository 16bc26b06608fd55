using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Topics.Rules;

/// <summary>
/// The effective partition count or replication factor of a topic: the manifest's value, else the value in the status
/// of the live topic, else the cluster's default. Immutable.
/// </summary>
/// <param name="Origin">Text to put after the value in a message. Empty if the manifest sets the value.</param>
internal sealed record TopicSize(long Value, string Origin)
{
    /// <returns>Null if the manifest omits the value and neither the live topic nor the cluster is known.</returns>
    public static TopicSize? Partitions(KafkaTopic topic, RuleInput input) =>
        Of(topic.Spec.Partitions, LiveStatus(topic, input)?.Partitions, "num.partitions", topic, input);

    /// <inheritdoc cref="Partitions"/>
    public static TopicSize? ReplicationFactor(KafkaTopic topic, RuleInput input) =>
        Of(
            topic.Spec.ReplicationFactor,
            LiveStatus(topic, input)?.ReplicationFactor,
            "default.replication.factor",
            topic,
            input
        );

    public override string ToString() => $"{Value}{Origin}";

    private static TopicSize? Of(int? desired, int? live, string clusterDefaultKey, KafkaTopic topic, RuleInput input)
    {
        if (desired is not null)
            return new TopicSize(desired.Value, "");
        if (live is not null)
            return new TopicSize(live.Value, " (of the existing topic)");
        return input.Related.ClusterOf(topic)?.EffectiveNumber(clusterDefaultKey) is { } value
            ? new TopicSize(value, $" (the cluster's {clusterDefaultKey})")
            : null;
    }

    private static KafkaTopicStatus? LiveStatus(KafkaTopic topic, RuleInput input) =>
        (input.Old as KafkaTopic)?.Status ?? topic.Status;
}
