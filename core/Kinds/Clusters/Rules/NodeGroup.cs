namespace GitOpsKafka.Core.Kinds.Clusters.Rules;

/// <summary>
/// The brokers, the controllers or the ZooKeeper servers of a cluster, with their path in the resource. Immutable.
/// </summary>
/// <param name="Noun">"broker", "controller" or "ZooKeeper server".</param>
internal sealed record NodeGroup(string Noun, NodeRole Role, FieldPath Path)
{
    // The paths are cached, because two dozen rules check the groups of each cluster.
    private static readonly FieldPath BrokersPath = FieldPath.Spec.Field("brokers");
    private static readonly FieldPath ControllersPath = FieldPath.Spec.Field("controllers");
    private static readonly FieldPath ZooKeeperPath = FieldPath.Spec.Field("zookeeper");

    /// <summary>
    /// The groups that a cluster can have, with their paths in the format of <see cref="CelConstraint"/>.
    /// </summary>
    public static ImmutableArray<(string Noun, string Path)> RolePaths { get; } =
    [("broker", "spec.brokers"), ("controller", "spec.controllers"), ("ZooKeeper server", "spec.zookeeper")];

    public static FieldPath PoolsPath { get; } = FieldPath.Spec.Field("brokerPools");

    public bool IsBroker => Noun == "broker";

    public FieldPath StoragePath => Path.Field("storage");

    public FieldPath VolumesPath => StoragePath.Field("volumes");

    /// <summary>The volumes with their paths. Empty with ephemeral storage.</summary>
    public (FieldPath Path, Volume Volume)[] Volumes => [.. VolumesPath.Items(Role.Storage?.Volumes)];

    /// <summary>Returns the name of the group's StatefulSet, such as <c>orders-brokers</c>.</summary>
    public string StatefulSetName(KafkaCluster cluster) =>
        Role is BrokerPoolSpec pool
            ? $"{cluster.Metadata.Name}-brokers-{pool.Name}"
            : $"{cluster.Metadata.Name}-{((FieldStep.Field)Path.Steps[^1]).Name}";

    /// <summary>Returns the groups of the cluster, with the brokers first and the voters last.</summary>
    public static NodeGroup[] Of(KafkaCluster cluster) =>
        [.. BrokerPools(cluster), .. new[] { Controllers(cluster), Ensemble(cluster) }.OfType<NodeGroup>()];

    /// <summary>Returns the groups that match the predicate.</summary>
    public static NodeGroup[] Of(KafkaCluster cluster, Func<NodeRole, bool> predicate) =>
        Array.FindAll(Of(cluster), group => predicate(group.Role));

    /// <summary>Returns <c>spec.brokers</c> and the entries of <c>spec.brokerPools</c>.</summary>
    public static NodeGroup[] BrokerPools(KafkaCluster cluster) =>
        [
            Brokers(cluster),
            .. PoolsPath.Items(cluster.Spec.BrokerPools).Select(pool => new NodeGroup("broker", pool.Item, pool.Path)),
        ];

    public static NodeGroup Brokers(KafkaCluster cluster) => new("broker", cluster.Spec.Brokers, BrokersPath);

    /// <summary>
    /// Returns the nodes that vote on the metadata: the controllers, the ZooKeeper servers or, with combined roles, the
    /// brokers.
    /// </summary>
    public static NodeGroup Voters(KafkaCluster cluster) =>
        Ensemble(cluster) ?? Controllers(cluster) ?? Brokers(cluster);

    /// <summary>
    /// Returns the policy constraints for a condition on the <see cref="Voters"/>: one for each group that can be the
    /// voters.
    /// </summary>
    /// <param name="field">The field of the group that is rejected.</param>
    /// <param name="expression">Returns the CEL expression for the path of a group.</param>
    public static ImmutableArray<CelConstraint> VoterConstraints(
        string field,
        Func<string, string> expression,
        FieldErrorType type,
        string detail
    ) =>
        [
            new(
                $"spec.zookeeper.{field}",
                $"!has(self.spec.zookeeper) || {expression("self.spec.zookeeper")}",
                type,
                detail
            ),
            new(
                $"spec.controllers.{field}",
                $"has(self.spec.zookeeper) || !has(self.spec.controllers) || {expression("self.spec.controllers")}",
                type,
                detail
            ),
            new(
                $"spec.brokers.{field}",
                $"has(self.spec.zookeeper) || has(self.spec.controllers) || {expression("self.spec.brokers")}",
                type,
                detail
            ),
        ];

    /// <summary>Returns a CEL expression for whether a group, such as <c>self.spec.brokers</c>, is persistent.</summary>
    public static string HasVolumes(string role) => $"{role}.?storage.?volumes.hasValue()";

    /// <summary>Pairs the old and new groups by role and pool name.</summary>
    public static IEnumerable<(NodeGroup Old, NodeGroup New)> PairByRole(KafkaCluster old, KafkaCluster cluster) =>
        from before in Of(old)
        from after in Of(cluster)
        where before.Noun == after.Noun && (before.Role as BrokerPoolSpec)?.Name == (after.Role as BrokerPoolSpec)?.Name
        select (before, after);

    public static NodeGroup? Controllers(KafkaCluster cluster) =>
        cluster.Spec.Controllers is { } role ? new("controller", role, ControllersPath) : null;

    private static NodeGroup? Ensemble(KafkaCluster cluster) =>
        cluster.Spec.Zookeeper is { } role ? new("ZooKeeper server", role, ZooKeeperPath) : null;
}
