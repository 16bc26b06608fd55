using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Topology;

namespace GitOpsKafka.Core.Kinds.Clusters.Scaling;

/// <summary>
/// A change in the set of brokers, which lasts until the data has been moved. The status of the KafkaCluster
/// records the previous set before anything else is written. Any worker can therefore resume the change, and a newer
/// change knows what an interrupted one had started. Immutable.
/// </summary>
/// <param name="Desired">The IDs of the desired brokers.</param>
/// <param name="Kept">See <see cref="ScalingRecord.Kept"/>.</param>
/// <param name="All">See <see cref="ScalingRecord.All"/>.</param>
/// <param name="Existing">The brokers that the StatefulSets have or, while one is being recreated, had.</param>
public sealed record BrokerScaling(
    ImmutableSortedSet<int> Desired,
    ImmutableSortedSet<int> Kept,
    ImmutableSortedSet<int> All,
    ImmutableSortedSet<int> Existing
)
{
    public ScalingRecord Record => new() { Kept = Kept, All = All };

    /// <summary>Whether the status already has the <see cref="Record"/>.</summary>
    public bool IsRecorded { get; init; }

    /// <summary>
    /// Whether data is moved onto new brokers automatically. Otherwise the user must request a rebalance.
    /// </summary>
    public bool RebalancesOnScaleOut { get; init; } = true;

    /// <summary>The ids of the brokers that are being removed.</summary>
    public ImmutableSortedSet<int> Leaving => All.Except(Desired);

    /// <summary>The ids of the brokers that were added, or whose removal was canceled.</summary>
    public ImmutableSortedSet<int> Joining => Desired.Except(Kept);

    /// <summary>The final goal for the placement of the data.</summary>
    public BalanceRequest Request => new(Leaving, Joining);

    /// <summary>
    /// The part of the request to plan now. Draining comes first. Null if nothing is due because new brokers are
    /// rebalanced manually.
    /// </summary>
    public BalanceRequest? NextRequest =>
        !Leaving.IsEmpty ? new(Leaving, [])
        : RebalancesOnScaleOut && !Joining.IsEmpty ? new([], Joining)
        : null;

    /// <summary>Whether a rebalance onto the new brokers follows the drain.</summary>
    public bool RebalancesAfterDrain => !Leaving.IsEmpty && RebalancesOnScaleOut && !Joining.IsEmpty;

    /// <summary>The record after the removal of the leaving brokers; null if nothing is left to do then.</summary>
    public ScalingRecord? RecordAfterRemoval => Joining.IsEmpty ? null : Record with { All = Desired };

    /// <param name="cluster">The desired cluster with its layout.</param>
    /// <param name="live">The live KafkaCluster; null if it does not exist.</param>
    /// <param name="previous">The desired state before this change; null if it is unchanged.</param>
    /// <param name="isScaledExternally">
    /// Whether another field manager sets the count. The previous desired count is then unknown, so the existing count
    /// is used.
    /// </param>
    /// <returns>Null if no broker is being added or removed and all data has been moved.</returns>
    internal static BrokerScaling? Of(
        KafkaCluster cluster,
        KubeObject? live,
        KafkaCluster? previous,
        bool isScaledExternally,
        ObservedState observed
    )
    {
        var record = ScalingRecord.Of(live);
        if (live is null || FindExisting(cluster, record?.All ?? [], observed) is not { } existing)
            return null;
        var desired = cluster.BrokerIds();

        // Manually removing brokers from the StatefulSet is not a scale-in, so the previously desired brokers count.
        var kept = desired.Intersect(
            record?.Kept ?? (isScaledExternally ? existing : existing.Union(previous?.BrokerIds() ?? desired))
        );
        var all = existing.Union(desired).Union(record?.All ?? []);
        var scaling = new BrokerScaling(desired, kept, all, existing)
        {
            RebalancesOnScaleOut = cluster.Spec.Rebalance.OnScaleOut == ScaleOutRebalance.Auto,
            IsRecorded = record is not null && kept.SetEquals(record.Kept) && all.SetEquals(record.All),
        };
        return record is null && scaling.NextRequest is null ? null : scaling;
    }

    /// <summary>Returns the cluster with its layout, including the brokers that exist and are not desired.</summary>
    public static KafkaCluster WithExistingBrokers(KafkaCluster cluster, ObservedState observed)
    {
        cluster = ClusterLayout.AddTo(cluster, observed);
        return ClusterLayout.WithBrokers(cluster, FindExisting(cluster, [], observed) ?? []);
    }

    /// <summary>
    /// Returns the IDs of the existing brokers of a pool. Without a StatefulSet, they come from its pods and, for
    /// absent pods, from the record, because any of those brokers may have data.
    /// </summary>
    /// <returns>Null if nothing shows that the pool has ever existed.</returns>
    internal static IEnumerable<int>? FindExisting(
        NodeRoleView role,
        IReadOnlyList<int> recorded,
        ObservedState observed
    )
    {
        if (observed.Find(role.StatefulSetKey) is { } statefulSet)
            return DetachedPods.MembersOf(statefulSet).Select(ordinal => role.IdOffset + ordinal);
        var pods = PodView.FindByRole(role, observed).Select(pod => role.IdOffset + pod.Ordinal).ToList();
        var existing = Enumerable
            .Range(role.IdOffset, pods.DefaultIfEmpty(role.IdOffset).Max() - role.IdOffset)
            .Except(role.Identity.Cluster.Spec.RetiredBrokers ?? [])
            .Union(pods)
            .Union(recorded.Where(role.OwnsId))
            .ToList();
        return existing.Count == 0 ? null : existing;
    }

    private static ImmutableSortedSet<int>? FindExisting(
        KafkaCluster cluster,
        IReadOnlyList<int> recorded,
        ObservedState observed
    )
    {
        var pools = new ClusterIdentity(cluster, "")
            .BrokerRoles.Select(role => FindExisting(role, recorded, observed))
            .OfType<IEnumerable<int>>()
            .ToList();
        return pools.Count == 0 ? null : [.. pools.SelectMany(ids => ids)];
    }
}
