using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Volumes;
using GitOpsKafka.Core.Rules.General;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules.Sizing;

/// <summary>KC-027, KC-028, KC-029, KC-031, KC-032 and KC-131: the volumes of each node.</summary>
internal static class VolumeRules
{
    private const string NotNegative = "must be at least 0";
    private const string NeedsUniqueId = "each volume of a node needs its own id";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.Transition<KafkaCluster>(
            "KC-027",
            Severity.Deny,
            "A volume cannot shrink under the same id",
            "Kubernetes cannot reduce the size of a PVC.",
            CheckNotShrunk
        ),
        Rule.Transition<KafkaCluster>(
            "KC-028",
            Severity.Deny,
            "A volume's storage class and selector are immutable",
            "Kubernetes cannot change either field of an existing PVC. A volume with a new id gets new PVCs.",
            (old, cluster, _) => CheckClassUnchanged(old, cluster).Concat(CheckSelectorUnchanged(old, cluster))
        ),
        Rule.Transition<KafkaCluster>(
            "KC-029",
            Severity.Deny,
            "Volumes are expanded only if their storage class allows it",
            "Kubernetes rejects the expansion of a PVC unless its storage class sets allowVolumeExpansion: true.",
            CheckExpandable
        ),
        Rule.State<KafkaCluster>(
                "KC-031",
                Severity.Deny,
                "Volume ids are unique and not negative",
                "The id is part of the PVC name, so two volumes with the same id would share one PVC.",
                CheckIds
            )
            .InSchema([.. NodeGroup.RolePaths.SelectMany(role => IdConstraints($"{role.Path}.storage.volumes"))]),
        Rule.Transition<KafkaCluster>(
            "KC-032",
            Severity.Deny,
            "The volumes of ZooKeeper servers cannot be removed",
            "The worker can move only the data of Kafka nodes to another volume.",
            CheckNotRemoved
        ),
        Rule.State<KafkaCluster>(
            "KC-131",
            Severity.Deny,
            "Volume selectors are valid and not empty",
            "The API server rejects a PVC with an invalid selector, so the node's pod would never start.",
            CheckSelectors
        ),
    ];

    /// <summary>
    /// An unfinished expansion can be reverted, because the StatefulSet gets the new size last. Volumes that were
    /// already expanded keep their size.
    /// </summary>
    private static IEnumerable<Finding> CheckNotShrunk(KafkaCluster old, KafkaCluster cluster, RuleInput input) =>
        from pair in PairById(old, cluster)
        where
            pair.New.Size < pair.Old.Size
            && !(
                input.Related.ClaimTemplateSize(
                    cluster.Metadata.Namespace,
                    pair.Nodes.StatefulSetName(cluster),
                    NodeRoleView.PvcTemplateName(pair.New)
                )
                    is { } templateSize
                && templateSize <= pair.New.Size
            )
        select Finding.Forbidden(
            pair.Path.Field("size"),
            $"cannot shrink from {pair.Old.Size} to {pair.New.Size}; {RemedyFor(pair.Nodes)}"
        );

    /// <summary>
    /// If a volume names no storage class, only its PVC shows the class. The plan reports the problem in that case.
    /// </summary>
    private static IEnumerable<Finding> CheckExpandable(KafkaCluster old, KafkaCluster cluster, RuleInput input) =>
        from pair in PairById(old, cluster)
        where
            pair.Old.Size < pair.New.Size
            && pair.New.Class is { } storageClass
            && input.Related.AllowsVolumeExpansion(storageClass) == false
        select Finding.Forbidden(
            pair.Path.Field("size"),
            $"storage class {DescribeClass(pair.New.Class)} does not allow volume expansion; "
                + "set allowVolumeExpansion: true on it if its driver supports expansion"
        );

    private static IEnumerable<Finding> CheckClassUnchanged(KafkaCluster old, KafkaCluster cluster) =>
        from pair in PairById(old, cluster)
        where pair.New.Class != pair.Old.Class
        select Finding.Forbidden(
            pair.Path.Field("class"),
            $"cannot change from {DescribeClass(pair.Old.Class)} to {DescribeClass(pair.New.Class)}; "
                + RemedyFor(pair.Nodes)
        );

    private static IEnumerable<Finding> CheckSelectorUnchanged(KafkaCluster old, KafkaCluster cluster) =>
        from pair in PairById(old, cluster)
        where !SelectorsEqual(pair.Old.Selector, pair.New.Selector)
        select Finding.Forbidden(
            pair.Path.Field("selector"),
            $"cannot change after creation: existing PVCs stay bound to their volumes; {RemedyFor(pair.Nodes)}"
        );

    /// <summary>
    /// Most volumes have no selector. Record equality compares lists by reference, so other selectors are compared as
    /// JSON.
    /// </summary>
    private static bool SelectorsEqual(LabelSelector? left, LabelSelector? right) =>
        left == right || JsonElement.DeepEquals(ToJson(left), ToJson(right));

    private static JsonElement ToJson(LabelSelector? selector) =>
        JsonSerializer.SerializeToElement(selector, ResourceJson.Options);

    private static string RemedyFor(NodeGroup nodes) =>
        nodes.Role is ZooKeeperNodes ? "revert the change" : VolumeGuard.Remedy;

    private static string DescribeClass(string? storageClass) =>
        storageClass is null ? "the default class" : Print.Value(storageClass);

    private static IEnumerable<Finding> CheckIds(KafkaCluster cluster, RuleInput input)
    {
        foreach (var group in NodeGroup.Of(cluster))
        {
            var seen = new HashSet<int>();
            foreach (var (path, volume) in group.Volumes)
            {
                if (volume.Id < 0)
                    yield return Finding.Invalid(path.Field("id"), volume.Id, NotNegative);
                if (!seen.Add(volume.Id))
                    yield return Finding.Duplicate(path.Field("id"), Print.Value(volume.Id), NeedsUniqueId);
            }
        }
    }

    /// <summary>
    /// The type is not <see cref="FieldErrorType.Duplicate"/>, because the API server omits the message of that type.
    /// </summary>
    private static IEnumerable<CelConstraint> IdConstraints(string volumes) =>
        [
            new($"{volumes}[].id", "self >= 0", FieldErrorType.Invalid, NotNegative),
            new(
                volumes,
                "self.all(volume, self.exists_one(other, other.id == volume.id))",
                FieldErrorType.Invalid,
                NeedsUniqueId
            ),
        ];

    private static IEnumerable<Finding> CheckNotRemoved(KafkaCluster old, KafkaCluster cluster, RuleInput input) =>
        from pair in NodeGroup.PairByRole(old, cluster)
        where pair.New.Role is ZooKeeperNodes { Storage: not null }
        from removedId in pair
            .Old.Volumes.Select(entry => entry.Volume.Id)
            .Except(pair.New.Volumes.Select(entry => entry.Volume.Id))
        select Finding.Forbidden(
            pair.New.VolumesPath,
            $"volume {removedId} cannot be removed from a running ensemble; keep it"
        );

    private static IEnumerable<Finding> CheckSelectors(KafkaCluster cluster, RuleInput input) =>
        from nodes in NodeGroup.Of(cluster)
        from entry in nodes.Volumes
        where entry.Volume.Selector is not null
        from finding in CheckSelector(entry.Volume.Selector, entry.Path.Field("selector"))
        select finding;

    private static IEnumerable<Finding> CheckSelector(LabelSelector? selector, FieldPath path) =>
        selector is { MatchLabels: null or { Count: 0 }, MatchExpressions: null or { Count: 0 } }
            ? [Finding.Required(path, "at least one label; remove the selector if volumes are provisioned dynamically")]
            : SelectorCheck.Check(selector, path);

    /// <summary>
    /// Pairs the old and new volumes by group and id, with the path of the new volume. Only the first volume with a
    /// duplicate id counts, because KC-031 reports the others.
    /// </summary>
    private static IEnumerable<(Volume Old, Volume New, FieldPath Path, NodeGroup Nodes)> PairById(
        KafkaCluster old,
        KafkaCluster cluster
    ) =>
        from pair in NodeGroup.PairByRole(old, cluster)
        from before in pair.Old.Volumes.DistinctBy(entry => entry.Volume.Id)
        from after in pair.New.Volumes.DistinctBy(entry => entry.Volume.Id)
        where before.Volume.Id == after.Volume.Id
        select (before.Volume, after.Volume, after.Path, pair.New);
}
