namespace GitOpsKafka.Core.Kinds.Clusters.Rules.Sizing;

/// <summary>KC-033: the volume that holds the KRaft metadata log.</summary>
internal static class MetadataVolumeRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>(
            "KC-033",
            Severity.Deny,
            "metadataVolume names one of the node's volumes",
            "A node can write the KRaft metadata log only to its own volumes. "
                + "A cluster that uses ZooKeeper has no metadata log.",
            CheckVolumeExists
        ),
    ];

    private static IEnumerable<Finding> CheckVolumeExists(KafkaCluster cluster, RuleInput input)
    {
        foreach (var nodes in NodeGroup.Of(cluster))
        {
            if (nodes.Role.Storage?.MetadataVolume is not { } id)
                continue;
            if (cluster.Spec.Zookeeper is not null)
                yield return Finding.Forbidden(Path(nodes), "the metadata is stored in ZooKeeper; remove this field");
            else if (nodes.Volumes.All(entry => entry.Volume.Id != id))
                yield return Finding.NotFound(
                    Path(nodes),
                    Print.Value(id),
                    $"must be the id of a volume: {string.Join(", ", nodes.Volumes.Select(entry => entry.Volume.Id))}"
                );
        }
    }

    private static FieldPath Path(NodeGroup nodes) => nodes.StoragePath.Field("metadataVolume");
}
