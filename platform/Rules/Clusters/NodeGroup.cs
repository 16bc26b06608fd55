using System.Collections.Immutable;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Rules.Clusters;

/// <summary>The brokers, the controllers or the ZooKeeper servers of a cluster, with their place in the object. Immutable.</summary>
/// <param name="Noun">"broker", "controller" or "ZooKeeper server".</param>
internal sealed record NodeGroup(string Noun, NodeRole Role, FieldPath Path)
{
    // Two dozen rules look at the groups of each cluster.
    private static readonly FieldPath OfBrokers = FieldPath.Spec.Field("brokers");
    private static readonly FieldPath OfControllers = FieldPath.Spec.Field("controllers");
    private static readonly FieldPath OfZookeeper = FieldPath.Spec.Field("zookeeper");

    /// <summary>The groups that a cluster may have, and where, as <see cref="CelConstraint"/> has paths.</summary>
    public static ImmutableArray<(string Noun, string Path)> Places { get; } = [("broker", "spec.brokers"), ("controller", "spec.controllers"), ("ZooKeeper server", "spec.zookeeper")];

    public FieldPath StoragePath => Path.Field("storage");

    public FieldPath VolumesPath => StoragePath.Field("volumes");

    /// <summary>The volumes with their index; empty with ephemeral storage.</summary>
    public (int Index, Volume Volume)[] Volumes => Present.Of(Role.Storage?.Volumes, static (index, volume) => (index, volume));

    /// <summary>Id of the volume with the metadata log; null with ephemeral storage.</summary>
    public int? MetadataVolume => Role.Storage?.MetadataVolume ?? Volumes.Min(entry => (int?)entry.Volume.Id);

    /// <summary>Name of the StatefulSet of the group: <c>orders-brokers</c>.</summary>
    public string StatefulSetOf(KafkaCluster cluster) => $"{cluster.Metadata.Name}-{((FieldStep.Field)Path.Steps[^1]).Name}";

    /// <summary>Brokers first, voters last.</summary>
    public static NodeGroup[] Of(KafkaCluster cluster) => (Controllers(cluster), Ensemble(cluster)) switch
    {
        (null, null) => [Brokers(cluster)],
        ({ } controllers, null) => [Brokers(cluster), controllers],
        (null, { } ensemble) => [Brokers(cluster), ensemble],
        ({ } controllers, { } ensemble) => [Brokers(cluster), controllers, ensemble],
    };

    /// <summary>Those that a rule is about. Mostly there are none, and then nothing is made, here or by a query over them.</summary>
    public static NodeGroup[] Of(KafkaCluster cluster, Func<NodeRole, bool> isWanted) =>
        isWanted(cluster.Spec.Brokers) || (cluster.Spec.Controllers is { } controllers && isWanted(controllers)) || (cluster.Spec.Zookeeper is { } ensemble && isWanted(ensemble))
            ? [.. Of(cluster).Where(group => isWanted(group.Role))]
            : [];

    public static NodeGroup Brokers(KafkaCluster cluster) => new("broker", cluster.Spec.Brokers, OfBrokers);

    /// <summary>The nodes that vote on the metadata: the controllers or ZooKeeper servers, or with combined nodes the brokers.</summary>
    public static NodeGroup Voters(KafkaCluster cluster) => Ensemble(cluster) ?? Controllers(cluster) ?? Brokers(cluster);

    /// <summary>What must hold of <see cref="Voters"/>, for a policy: one constraint for each group that they may be.</summary>
    /// <param name="field">What is refused of the group.</param>
    /// <param name="holds">The expression, given the place of the group.</param>
    public static ImmutableArray<CelConstraint> OfVoters(string field, Func<string, string> holds, FieldErrorType type, string detail) =>
    [
        new($"spec.zookeeper.{field}", $"!has(self.spec.zookeeper) || {holds("self.spec.zookeeper")}", type, detail),
        new($"spec.controllers.{field}", $"has(self.spec.zookeeper) || !has(self.spec.controllers) || {holds("self.spec.controllers")}", type, detail),
        new($"spec.brokers.{field}", $"has(self.spec.zookeeper) || has(self.spec.controllers) || {holds("self.spec.brokers")}", type, detail),
    ];

    /// <summary>The groups that both have, as they were and as they will be. Of one that is the very same no rule can find a difference.</summary>
    public static IEnumerable<(NodeGroup Old, NodeGroup New)> Pairs(KafkaCluster old, KafkaCluster cluster) => HaveSameRoles(old.Spec, cluster.Spec) ? [] :
        from before in Of(old)
        from after in Of(cluster)
        where before.Noun == after.Noun && !ReferenceEquals(before.Role, after.Role)
        select (before, after);

    private static bool HaveSameRoles(KafkaClusterSpec old, KafkaClusterSpec spec) =>
        ReferenceEquals(old.Brokers, spec.Brokers) && ReferenceEquals(old.Controllers, spec.Controllers) && ReferenceEquals(old.Zookeeper, spec.Zookeeper);

    private static NodeGroup? Controllers(KafkaCluster cluster) => cluster.Spec.Controllers is { } role ? new("controller", role, OfControllers) : null;

    private static NodeGroup? Ensemble(KafkaCluster cluster) => cluster.Spec.Zookeeper is { } role ? new("ZooKeeper server", role, OfZookeeper) : null;
}
