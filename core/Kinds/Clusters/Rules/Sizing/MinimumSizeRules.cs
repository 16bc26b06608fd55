using GitOpsKafka.Core.Rules.General;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules.Sizing;

/// <summary>KC-026: the minimum sizes of volumes, heaps and throttles.</summary>
internal static class MinimumSizeRules
{
    private static readonly Quantity MinVolume = Quantity.Parse("1Gi");
    private static readonly Quantity MinThrottle = Quantity.Parse("1Ki");

    private static readonly string VolumeDetail = $"must be at least {MinVolume}";
    private static readonly string ThrottleDetail =
        $"must be 0 for no limit, or at least {MinThrottle}; {SizeChecks.SuffixHint}";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>(
                "KC-026",
                Severity.Deny,
                "Volumes are at least 1Gi, heaps 32Mi and throttles 1Ki",
                "Kubernetes rejects a PVC without a size, and a volume smaller than a log segment fills up quickly. A "
                    + "quantity such as 512m means half a byte, so as a heap it stops nodes from starting and "
                    + "as a throttle "
                    + "it stalls reassignments.",
                (cluster, _) =>
                    CheckVolumeSizes(cluster)
                        .Concat(
                            NodeGroup
                                .Of(cluster, role => SizeChecks.IsTooSmall(role.Jvm))
                                .SelectMany(nodes => SizeChecks.CheckHeap(nodes.Path, nodes.Role.Jvm))
                        )
                        .Concat(CheckThrottle("throttleBytesPerSecond", cluster.Spec.Rebalance.ThrottleBytesPerSecond))
                        .Concat(
                            CheckThrottle(
                                "replacementBytesPerSecond",
                                cluster.Spec.Rebalance.ReplacementBytesPerSecond ?? Quantity.Zero
                            )
                        )
            )
            .InSchema([.. NodeGroup.RolePaths.SelectMany(role => NodeConstraints(role.Path)), ThrottleConstraint]),
    ];

    private static IEnumerable<Finding> CheckVolumeSizes(KafkaCluster cluster)
    {
        foreach (var group in NodeGroup.Of(cluster))
        {
            if (group is { Role.Storage: not null, Volumes: [] })
                yield return Finding.Required(group.VolumesPath, "at least one volume, or ephemeral: true");
            foreach (var (path, volume) in group.Volumes)
            {
                if (volume.Size == Quantity.Zero)
                    yield return Finding.Required(path.Field("size"));
                else if (volume.Size < MinVolume)
                    yield return Finding.Invalid(path.Field("size"), Print.Value($"{volume.Size}"), VolumeDetail);
            }
        }
    }

    private static IEnumerable<Finding> CheckThrottle(string field, Quantity throttle) =>
        throttle == Quantity.Zero || throttle >= MinThrottle
            ? []
            :
            [
                Finding.Invalid(
                    FieldPath.Spec.Field("rebalance").Field(field),
                    Print.Value($"{throttle}"),
                    ThrottleDetail
                ),
            ];

    private static IEnumerable<CelConstraint> NodeConstraints(string rolePath) =>
        [
            SizeChecks.MinimumConstraint($"{rolePath}.storage.volumes[].size", MinVolume, VolumeDetail),
            SizeChecks.HeapConstraint(rolePath),
        ];

    private static CelConstraint ThrottleConstraint =>
        new(
            "spec.rebalance.throttleBytesPerSecond",
            $"type(self) == int ? self == 0 || self >= {(long)MinThrottle.Value} : "
                + "quantity(self).compareTo(quantity('0')) == 0 || "
                + $"quantity(self).compareTo(quantity('{MinThrottle}')) >= 0",
            FieldErrorType.Invalid,
            ThrottleDetail
        );
}
