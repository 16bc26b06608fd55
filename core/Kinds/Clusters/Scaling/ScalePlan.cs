using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Topology;

namespace GitOpsKafka.Core.Kinds.Clusters.Scaling;

/// <summary>The part of a cluster's plan that results from a change in the number of brokers. Immutable.</summary>
/// <param name="EffectiveCluster">
/// The cluster with the brokers that must exist now. The objects that are generated for a broker, such as its
/// Service, are kept as long as the broker is.
/// </param>
/// <param name="Effects">The effects in execution order; empty if all data is in place.</param>
/// <param name="IsNew">
/// Whether the scaling has not started yet. The number of brokers is then reported as a difference from the desired
/// state.
/// </param>
internal sealed record ScalePlan(
    KafkaCluster EffectiveCluster,
    ImmutableArray<Effect> Effects,
    BlockReason? Blocked,
    bool IsNew
)
{
    /// <summary>Whether brokers of <c>spec.brokers</c> join or leave, which an autoscaler can request.</summary>
    public bool ChangesDefaultPool { get; private init; }

    public static ScalePlan Of(ResourceDifference difference, KafkaCluster cluster, ObservedState observed)
    {
        var previous = difference.Previous is { } previousObject ? ReadableClusters.TryRead(previousObject) : null;
        if (
            BrokerScaling.Of(
                cluster,
                difference.Live,
                previous,
                IsScaledExternally(difference, cluster, observed),
                observed
            )
            is not { } scaling
        )
            return new ScalePlan(cluster, [], null, IsNew: false);
        var view = PlacementOf(cluster, difference.Live!.Uid, observed);
        var moves = PartitionMovePlanning.Of(scaling.Request, cluster, view, observed, scaling: scaling);
        return new ScalePlan(
            ClusterLayout.WithBrokers(cluster, RequiredBrokers(scaling, view)),
            [moves, .. PlanBrokerRemoval(scaling, cluster, difference.Live!, observed)],
            PartitionMovePlanning.CheckDrainable(moves),
            !scaling.IsRecorded
        )
        {
            ChangesDefaultPool = scaling
                .Leaving.Union(scaling.Joining)
                .Any(new ClusterIdentity(cluster, "").Brokers.OwnsId),
        };
    }

    /// <summary>A StatefulSet that was scaled by hand also makes the default number look like that of an autoscaler.</summary>
    private static bool IsScaledExternally(
        ResourceDifference difference,
        KafkaCluster cluster,
        ObservedState observed
    ) =>
        difference.Desired.IsScaledExternally
        && (
            difference.Desired.ExternalReplicas is not null
            || observed.Find(new ClusterIdentity(cluster, "").Brokers.StatefulSetKey) is not { } statefulSet
            || FieldOwners.ManagersOf(statefulSet, "spec.replicas").IsEmpty
        );

    /// <summary>
    /// Returns the brokers that must exist now. A removed broker is restored if it turns out to have the only
    /// replica of a partition. This happens if the partition was assigned to it between the last check and its removal.
    /// </summary>
    private static ImmutableSortedSet<int> RequiredBrokers(BrokerScaling scaling, KafkaPlacementView? view)
    {
        var removed = scaling.Leaving.Except(scaling.Existing);
        var stranded = view?.Partitions.Any(placed =>
            !placed.Replicas.IsEmpty && placed.Replicas.All(removed.Contains)
        );
        return stranded == true ? scaling.All : scaling.Existing;
    }

    /// <summary>
    /// Returns the replica placement of the cluster. Returns null if it is unknown, or if the address led to a
    /// different Kafka cluster, whose placement says nothing about these brokers.
    /// </summary>
    public static KafkaPlacementView? PlacementOf(KafkaCluster cluster, string uid, ObservedState observed) =>
        observed.Placements.GetValueOrDefault(cluster.Key) is { } view
        && view.Cluster.ClusterId == KnownClusterId.Of(cluster, uid, observed)
            ? view
            : null;

    private static IEnumerable<Effect> PlanBrokerRemoval(
        BrokerScaling scaling,
        KafkaCluster cluster,
        KubeObject live,
        ObservedState observed
    )
    {
        var identity = new ClusterIdentity(cluster, live.Uid) { InterBrokerProtocol = live.Status.MetadataVersion };
        return from ids in scaling.Existing.Except(scaling.Desired).GroupBy(identity.RoleOf)
            let statefulSet = VolumeExpansion.KeepTemplatesWhileFailing(StatefulSetRenderer.Render(ids.Key), observed)
            select new ClusterEffect.EndBrokers(
                [.. ids],
                ChildDifference.Of(statefulSet, observed, cluster.Spec.DriftDetection).Desired
            );
    }
}
