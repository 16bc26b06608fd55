using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Rules;
using GitOpsKafka.Platform.Kinds.Connect;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Rules.General;

/// <summary>KC-026 and CN-13: the minimum sizes of volumes, heaps and throttles.</summary>
internal static class MinimumSizeRules
{
    /// <summary>
    /// In Java's <c>-Xmx512m</c>, the suffix means mebibytes, so users easily write a quantity that means half a byte.
    /// </summary>
    internal const string SuffixHint = "the suffix m means thousandths, and M means millions";

    private static readonly Quantity MinVolume = Quantity.Parse("1Gi");
    private static readonly Quantity MinHeap = Quantity.Parse("32Mi");
    private static readonly Quantity MinThrottle = Quantity.Parse("1Ki");

    private static readonly string VolumeDetail = $"must be at least {MinVolume}";
    private static readonly string HeapDetail = $"must be at least {MinHeap}; {SuffixHint}";
    private static readonly string ThrottleDetail = $"must be 0 for no limit, or at least {MinThrottle}; {SuffixHint}";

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
                                .Of(cluster, role => IsTooSmall(role.Jvm))
                                .SelectMany(nodes => CheckHeap(nodes.Path, nodes.Role.Jvm))
                        )
                        .Concat(CheckThrottle(cluster.Spec.Rebalance.ThrottleBytesPerSecond))
            )
            .InSchema([.. NodeGroup.RolePaths.SelectMany(role => NodeConstraints(role.Path)), ThrottleConstraint]),
        Rule.State<KafkaConnect>(
                "CN-13",
                Severity.Deny,
                "The heap is at least 32Mi",
                "A Connect worker cannot start with a smaller heap. "
                    + "A quantity such as 512m means half a byte, not 512Mi.",
                (connect, _) => CheckHeap(FieldPath.Spec, connect.Spec.Jvm)
            )
            .InSchema(HeapConstraint("spec")),
    ];

    private static IEnumerable<Finding> CheckVolumeSizes(KafkaCluster cluster)
    {
        foreach (var group in NodeGroup.Of(cluster))
        {
            if (group is { Role.Storage: not null, Volumes: [] })
                yield return Finding.Required(group.VolumesPath, "at least one volume");
            foreach (var (index, volume) in group.Volumes)
            {
                if (volume.Size == Quantity.Zero)
                    yield return Finding.Required(SizePath(group, index));
                else if (volume.Size < MinVolume)
                    yield return Finding.Invalid(SizePath(group, index), Print.Value($"{volume.Size}"), VolumeDetail);
            }
        }
    }

    private static FieldPath SizePath(NodeGroup group, int volumeIndex) =>
        group.VolumesPath.Index(volumeIndex).Field("size");

    private static IEnumerable<Finding> CheckHeap(FieldPath podsPath, JvmOptions? jvm) =>
        IsTooSmall(jvm)
            ? [Finding.Invalid(podsPath.Field("jvm").Field("heap"), Print.Value($"{jvm!.Heap}"), HeapDetail)]
            : [];

    private static bool IsTooSmall(JvmOptions? jvm) => jvm?.Heap is { } heap && heap < MinHeap;

    private static IEnumerable<Finding> CheckThrottle(Quantity throttle) =>
        throttle == Quantity.Zero || throttle >= MinThrottle
            ? []
            :
            [
                Finding.Invalid(
                    FieldPath.Spec.Field("rebalance").Field("throttleBytesPerSecond"),
                    Print.Value($"{throttle}"),
                    ThrottleDetail
                ),
            ];

    private static IEnumerable<CelConstraint> NodeConstraints(string rolePath) =>
        [MinimumConstraint($"{rolePath}.storage.volumes[].size", MinVolume, VolumeDetail), HeapConstraint(rolePath)];

    private static CelConstraint HeapConstraint(string podsPath) =>
        MinimumConstraint($"{podsPath}.jvm.heap", MinHeap, HeapDetail);

    /// <summary>
    /// A quantity is a string or an integer, so the expression handles both. It avoids <c>string(self)</c>, because
    /// Kubernetes cannot estimate its cost. Before 1.34, Kubernetes assumed that every such value has 3 MB, regardless
    /// of its <c>maxLength</c>: https://github.com/kubernetes/kubernetes/pull/132837.
    /// </summary>
    private static CelConstraint MinimumConstraint(string field, Quantity minimum, string detail) =>
        new(
            field,
            $"type(self) == int ? self >= {(long)minimum.Value} : quantity(self).compareTo(quantity('{minimum}')) >= 0",
            FieldErrorType.Invalid,
            detail
        );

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
