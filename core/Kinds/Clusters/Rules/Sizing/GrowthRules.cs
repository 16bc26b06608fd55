using GitOpsKafka.Core.Kinds.Clusters.Nodes;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules.Sizing;

/// <summary>KC-170: the automatic growth of volumes.</summary>
internal static class GrowthRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>(
            "KC-170",
            Severity.Deny,
            "A volume with a growth policy can grow",
            "The disk would fill up although the manifest promises that it grows.",
            CheckGrowth
        ),
    ];

    private static IEnumerable<Finding> CheckGrowth(KafkaCluster cluster, RuleInput input)
    {
        foreach (var nodes in NodeGroup.Of(cluster))
        {
            foreach (var (volumePath, volume) in nodes.Volumes.Where(entry => entry.Volume.Growth is not null))
            {
                var path = volumePath.Field("growth");
                if (nodes.Role is ZooKeeperNodes)
                    yield return Finding.Forbidden(
                        path,
                        "ZooKeeper does not report its disk usage; raise size instead"
                    );
                else if (volume.Growth!.MaxSize < volume.Size)
                    yield return Finding.Invalid(
                        path.Field("maxSize"),
                        Print.Value($"{volume.Growth.MaxSize}"),
                        $"must be at least the size of {volume.Size}"
                    );
            }
        }
    }
}
