using GitOpsKafka.Platform.Balancing;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Sources;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Cli;

/// <summary>
/// Registers what the commands need to know about specific kinds. A new kind needs an entry only if it moves replicas.
/// </summary>
internal static class CliKinds
{
    /// <summary>The kind of <c>--kafka-bootstrap NAMESPACE/NAME=HOST:PORT</c>.</summary>
    public const string Cluster = KafkaCluster.KindName;

    /// <summary>The kind of <c>--source NAME</c>.</summary>
    public const string Source = GitSource.KindName;

    /// <summary>Returns the replica moves of an effect, or null if it has none or Kafka was not queried.</summary>
    public static MovePlan? MovePlanOf(Effect effect) =>
        effect switch
        {
            ClusterEffect.MovePartitions moves => moves.Plan,
            TopicEffect.ChangeReplication change => change.Plan,
            _ => null,
        };
}
