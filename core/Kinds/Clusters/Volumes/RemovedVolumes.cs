using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Topology;

namespace GitOpsKafka.Core.Kinds.Clusters.Volumes;

/// <summary>The volumes that a role still has although its spec omits them. Immutable. See decision 0073.</summary>
/// <param name="Retiring">The volumes that may have data. The pods mount them.</param>
/// <param name="Released">The IDs of the volumes that no node uses. They remain to be unmounted or deleted.</param>
internal sealed record RemovedVolumes(IReadOnlyList<Volume> Retiring, IReadOnlyList<int> Released)
{
    /// <summary>
    /// The annotation with this record on the ConfigMap of the role. The write that makes the nodes use a volume again
    /// therefore also withdraws its release. The StatefulSet has a copy without the released volumes, which describes
    /// its own templates.
    /// </summary>
    public const string Annotation = MetadataKeys.Prefix + "removed-volumes";

    public static RemovedVolumes None { get; } = new([], []);

    /// <summary>
    /// The first node whose PVC of a retiring volume was never used. The StatefulSet would make its pod wait for that
    /// PVC, even if the volume was removed for this reason, so the pods from here on are detached.
    /// </summary>
    internal int? FirstUnbound { get; private init; }

    internal IEnumerable<int> RetiringIds => Retiring.Select(volume => volume.Id);

    private bool IsEmpty => Retiring.Count + Released.Count == 0;

    /// <returns>An entry for each StatefulSet that has removed volumes.</returns>
    public static ImmutableDictionary<string, RemovedVolumes> FindAll(KafkaCluster cluster, ObservedState observed) =>
        [
            .. from role in new ClusterIdentity(cluster, "").Roles
            where role is { IsZooKeeper: false, IsUndeclared: false, Spec.Storage: not null }
            let removed = Find(role, observed)
            where !removed.IsEmpty
            select KeyValuePair.Create(role.Name, removed),
        ];

    /// <param name="holder">The ConfigMap or the StatefulSet of a role; null if it does not exist.</param>
    public static RemovedVolumes RecordedIn(KubeObject? holder) =>
        AnnotationJson.TryRead<RemovedVolumes>(holder?.Annotation(Annotation))
            is { Retiring: not null, Released: not null } record
            ? record
            : None;

    /// <summary>Returns the PVCs of the released volumes that no pod has any longer, and that are not retained.</summary>
    public static IEnumerable<KubeObject> FindPvcsToDelete(NodeRoleView role, ObservedState observed) =>
        observed.Find(role.StatefulSetKey) is null
            ? []
            : role
                .RemovedVolumes.Released.Except(MountedIds(role, observed))
                .SelectMany(id => Reclaimable(role, id, observed));

    public string Serialize() => IsEmpty ? "" : JsonSerializer.Serialize(this, ResourceJson.Options);

    public RemovedVolumes Release() => new([], [.. Released.Union(RetiringIds).Order()]);

    /// <summary>Every object that names a volume counts, because a StatefulSet is absent while it is recreated.</summary>
    private static RemovedVolumes Find(NodeRoleView role, ObservedState observed)
    {
        var record = RecordedIn(ConfigMapOf(role, observed));
        var statefulSet = observed.FindIfObserved(role.StatefulSetKey);
        var mounted = MountedIds(role, observed).ToList();
        var removed = mounted
            .Concat(record.RetiringIds)
            .Concat(record.Released)
            .Concat(statefulSet is null ? ConfiguredIds(role, observed) : [])
            .Except(role.Spec.Storage!.Volumes.Select(volume => volume.Id))
            .Order()
            .ToList();
        if (removed.Count == 0)
            return None;

        var known = VolumeClaims.TemplatesOf(statefulSet).Concat(record.Retiring).ToList();
        var retiring = removed.Except(record.Released).Select(FindVolume).OfType<Volume>().ToList();
        var released = removed
            .Intersect(record.Released)
            .Where(id => mounted.Contains(id) || Reclaimable(role, id, observed).Any());
        return new RemovedVolumes(retiring, [.. released])
        {
            FirstUnbound = role.Ordinals.Where(LacksRetiringVolume).Min(ordinal => (int?)ordinal),
        };

        Volume? FindVolume(int id) =>
            known.Find(volume => volume.Id == id)
            ?? VolumeClaims
                .Of(role, id, observed)
                .Select(pvc => VolumeClaims.ToVolume(id, pvc.Json))
                .MinBy(volume => volume.Size);

        bool LacksRetiringVolume(int ordinal) =>
            retiring.Exists(volume =>
                VolumeClaims.WasNeverUsed(observed.FindIfObserved(role.PvcKey(volume.Id, ordinal)))
            );
    }

    private static IEnumerable<int> MountedIds(NodeRoleView role, ObservedState observed)
    {
        var templates = StatefulSetPods.TemplatesOf(observed.FindIfObserved(role.StatefulSetKey));
        var pods = observed.Objects.ContainsKey(ResourceType.Pods) ? PodView.FindByRole(role, observed) : [];
        return templates.Select(StatefulSetPods.VolumeIdOf).OfType<int>().Union(pods.SelectMany(pod => pod.Volumes));
    }

    private static IEnumerable<int> ConfiguredIds(NodeRoleView role, ObservedState observed) =>
        (ConfigMapOf(role, observed)?.At("data")?.Text(ConfigMapRenderer.PropertiesFile) ?? "")
            .Split('\n')
            .Where(line => line.StartsWith("log.dirs=", StringComparison.Ordinal))
            .SelectMany(line => line.Split('=', ','))
            .Select(NodeRoleView.VolumeIdOf)
            .OfType<int>();

    /// <summary>A PVC without a volume has nothing to retain, and it would block the next use of its ID.</summary>
    private static IEnumerable<KubeObject> Reclaimable(NodeRoleView role, int volume, ObservedState observed) =>
        from pvc in VolumeClaims.Of(role, volume, observed)
        where !pvc.IsTerminating
        where role.Spec.Storage!.ReclaimPolicy == ReclaimPolicy.Delete || VolumeClaims.WasNeverBound(pvc)
        select pvc;

    private static KubeObject? ConfigMapOf(NodeRoleView role, ObservedState observed) =>
        observed.FindIfObserved(role.ConfigMapKey);
}
