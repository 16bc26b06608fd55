using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;

namespace GitOpsKafka.Core.Kinds.Clusters.Rolling;

/// <summary>The input for the next decision in a rolling restart. Immutable.</summary>
/// <param name="Order">The pods that must restart, in order.</param>
/// <param name="Nodes">All nodes of the cluster that have a pod.</param>
public sealed record RollingRestartState(ImmutableArray<string> Order, ImmutableArray<ClusterNode> Nodes)
{
    /// <summary>
    /// The desired nodes that have no pod. A restarted node briefly has none until its pod is recreated.
    /// </summary>
    public ImmutableArray<string> Missing { get; init; } = [];

    /// <summary>The number of brokers that can restart concurrently.</summary>
    public BatchSize Batch { get; init; } = BatchSize.One;

    public GateFacts Facts { get; init; } = GateFacts.None;

    public NodeShutdown Shutdown { get; init; } = NodeShutdown.KeepingVolumes;

    /// <summary>The partitions and the quorum as Kafka reports them; null until Kafka is queried.</summary>
    public Observed<KafkaHealthView>? Health { get; init; }

    /// <summary>The nodes that must restart and are not terminating yet, in order.</summary>
    internal ImmutableArray<ClusterNode> Outdated =>
        [.. Order.Select(name => Nodes.First(node => node.Pod.Name == name)).Where(node => !node.Pod.IsTerminating)];

    /// <summary>
    /// The wait for the nodes that are not ready, with the reason for each node that is down; null if all nodes are
    /// ready.
    /// </summary>
    internal string? UnreadyWaitReason
    {
        get
        {
            var unready = Nodes
                .Where(node => !node.Pod.IsReady || node.Pod.IsTerminating)
                .Select(node => node.Describe())
                .ToList();
            return Missing.IsEmpty && unready.Count == 0
                ? null
                : $"{string.Join(", ", [.. Missing, .. unready])} to be ready";
        }
    }

    /// <summary>Returns the state of a cluster with an empty <see cref="Order"/>.</summary>
    public static RollingRestartState Of(
        KafkaCluster cluster,
        ClusterNodes nodes,
        ObservedState observed,
        DateTimeOffset now
    )
    {
        var live = observed.Find(ResourceKinds.ObjectOf(cluster.Key));
        return new([], [.. nodes.Nodes.Where(node => !node.IsBeingRemoved)])
        {
            // The rules reject an invalid value. If one gets past them, the smallest batch is safe.
            Batch = BatchSize.TryParse(cluster.Spec.Rolling.MaxUnavailable) ?? BatchSize.One,
            Facts = GateFacts.None.WithRestartPauses(live).WithWindows(cluster, now),
            Shutdown = NodeShutdown.Of(live, observed),
            Missing =
            [
                .. nodes.Roles.SelectMany(role => role.Unready).Except(nodes.Nodes.Select(node => node.Pod.Name)),
            ],
        };
    }
}
