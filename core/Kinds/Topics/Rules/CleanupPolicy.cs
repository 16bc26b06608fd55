using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Topics.Rules;

/// <summary>
/// Determines the effective <c>cleanup.policy</c> of a topic: its own value, then the cluster's default, and finally
/// Kafka's default, which is <c>delete</c>.
/// </summary>
internal static class CleanupPolicy
{
    public const string Key = "cleanup.policy";

    public static bool IncludesCompact(KafkaTopic topic, KafkaCluster? cluster) =>
        Effective(topic, cluster).Contains("compact");

    public static bool IncludesDelete(KafkaTopic topic, KafkaCluster? cluster) =>
        Effective(topic, cluster).Contains("delete");

    private static string[] Effective(KafkaTopic topic, KafkaCluster? cluster) =>
        topic.Settings().Items(Key) ?? cluster?.Settings().Items("log.cleanup.policy") ?? ["delete"];
}
