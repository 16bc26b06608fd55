using GitOpsKafka.Cli.Import.Strimzi.Input;
using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters;

/// <summary>Converts a KafkaTopic of Strimzi.</summary>
internal static class TopicConverter
{
    /// <summary>The topics for which the Topic Operator created resources by itself until Strimzi 0.39.</summary>
    private static readonly string[] InternalPrefixes =
    [
        "__consumer_offsets",
        "__transaction_state",
        "__strimzi",
        "strimzi.cruisecontrol.",
    ];

    public static void Convert(Conversion conversion, StrimziResource topic)
    {
        var name = topic.Spec["topicName"].Text ?? topic.Name;
        if (InternalPrefixes.Any(prefix => name.StartsWith(prefix, StringComparison.Ordinal)))
        {
            topic.Skip("it describes an internal topic of Kafka or Strimzi");
            return;
        }

        if (ClusterReferences.ClusterRefOf(conversion, topic) is not { } clusterRef)
            return;
        var spec = Json.Object(
            ("clusterRef", clusterRef),
            ("topicName", topic.Spec["topicName"].Copy()),
            ("partitions", topic.Spec["partitions"].Copy()),
            ("replicationFactor", topic.Spec["replicas"].Copy()),
            ("config", Json.Map(topic.Spec["config"].Entries(), ConvertSetting))
        );
        conversion.Add(KafkaTopic.KindName, ClusterReferences.NamespaceOf(conversion, topic), topic.Name, spec, topic);
    }

    private static JsonNode? ConvertSetting(InputField entry) =>
        entry.Name switch
        {
            "leader.replication.throttled.replicas" or "follower.replication.throttled.replicas" => entry.Drop(
                ConfigConverter.ManagedReason
            ),
            "message.format.version" => entry.Drop("the key has no effect since Kafka 3.0"),
            _ => ConfigConverter.ConvertValue(entry),
        };
}
