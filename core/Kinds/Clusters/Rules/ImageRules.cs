using GitOpsKafka.Core.Rules.General;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules;

/// <summary>KC-025 and KC-122: the image of a cluster.</summary>
internal static class ImageRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>(
            "KC-025",
            Severity.Deny,
            "The image is pinned and matches the version",
            "A moving tag can upgrade a node at any restart. "
                + "A mismatched tag runs a Kafka version that the configuration was not validated against.",
            (cluster, _) => ImageChecks.CheckTag(cluster.Spec.Image, cluster.Spec.Version)
        ),
        Rule.State<KafkaCluster>(
            "KC-122",
            Severity.Deny,
            "The image has Java and Kafka's start scripts",
            ImageChecks.LayoutRationale,
            (cluster, _) => ImageChecks.CheckLayout(cluster.Spec.Image)
        ),
    ];
}
