using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Tests.Integration.Configuration;

/// <summary>A generated cluster, or a generated topic in a cluster. Immutable.</summary>
internal sealed record ConfigCase(KafkaCluster Cluster, KafkaTopic? Topic = null)
{
    public override string ToString()
    {
        var layout = Cluster.Spec.Zookeeper is null ? "KRaft" : "ZooKeeper";
        var topic = Topic is null ? "" : $" topic {Describe(Topic.Spec.Config)}";
        return $"{layout} cluster {Describe(Cluster.Spec.Config)}{topic}";
    }

    private static string Describe(IReadOnlyDictionary<string, ConfigValue> config) =>
        $"{{{string.Join("; ", config.Select(setting => $"{setting.Key}={setting.Value}"))}}}";
}
