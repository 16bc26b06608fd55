using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Topology;

namespace GitOpsKafka.Core.Kinds.Clusters.Nodes;

/// <summary>The nodes of a cluster as Kubernetes reports them, together with the desired counts. Immutable.</summary>
/// <param name="Nodes">The controllers or ZooKeeper servers and then the brokers, each sorted by ordinal.</param>
/// <param name="Roles">
/// One entry for each role. The last one covers all pools of brokers. Brokers that are being removed are not counted.
/// </param>
public sealed record ClusterNodes(ImmutableArray<ClusterNode> Nodes, ImmutableArray<RoleNodes> Roles)
{
    /// <summary>Whether every desired node exists, is ready and was created from the newest template.</summary>
    public bool IsSettled => Roles.All(role => role.IsSettled);

    /// <summary>The voters or, without any, the ZooKeeper servers.</summary>
    public RoleNodes Voters
    {
        get => field ?? Roles[0];
        private init;
    }

    /// <summary>The ZooKeeper servers; null if the cluster has none.</summary>
    public RoleNodes? Ensemble => Roles.FirstOrDefault(role => role.IsZooKeeper);

    /// <summary>The ids of the brokers whose machines are lost.</summary>
    public ImmutableSortedSet<int> LostBrokers =>
        [.. Nodes.Where(node => node is { IsBroker: true, Pod.IsMachineLost: true }).Select(node => node.NodeId)];

    /// <summary>Whether the machine of a desired node is lost, and all nodes on other machines are ready.</summary>
    public bool AwaitsOnlyLostMachines =>
        Roles.SelectMany(role => role.Unready).ToList() is { Count: > 0 } unready
        && unready.TrueForAll(name => Nodes.Any(node => node.Pod.Name == name && node.Pod.IsMachineLost));

    public static ClusterNodes Of(KafkaCluster cluster, ObservedState observed)
    {
        var nodes = ImmutableArray.CreateBuilder<ClusterNode>();
        var roles = ImmutableArray.CreateBuilder<RoleNodes>();
        var identity = new ClusterIdentity(ClusterLayout.AddPoolsTo(cluster, observed), "");
        foreach (var role in identity.Roles)
        {
            var statefulSet = observed.Find(role.StatefulSetKey);
            var ofRole = statefulSet is null ? [] : NodesOf(role, statefulSet, observed);
            nodes.AddRange(ofRole);
            var state = RoleNodes.Of(
                role,
                statefulSet,
                [.. ofRole.Where(node => !node.IsBeingRemoved).Select(node => node.Pod)]
            );
            if (role.Pool is null)
                roles.Add(state);
            else
                roles[^1] = roles[^1].Add(state);
        }

        var all = new ClusterNodes(nodes.ToImmutable(), roles.ToImmutable());
        return identity.Voters.IsBroker ? all with { Voters = VotersAmong(roles[^1], identity.Voters) } : all;
    }

    private static RoleNodes VotersAmong(RoleNodes brokers, NodeRoleView role)
    {
        ImmutableArray<string> unready =
        [
            .. brokers.Unready.Intersect(
                Enumerable.Range(0, role.VoterCount).Select(role.PodName),
                StringComparer.Ordinal
            ),
        ];
        return brokers with { Desired = role.VoterCount, Ready = role.VoterCount - unready.Length, Unready = unready };
    }

    private static List<ClusterNode> NodesOf(NodeRoleView role, KubeObject statefulSet, ObservedState observed) =>
        [
            .. from pod in PodView.Of(statefulSet, observed)
            let lacksMachine = pod is { NodeName: null, IsFailing: true }
                && IsDrained(role, role.IdOffset + pod.Ordinal, observed)
            select new ClusterNode(
                lacksMachine ? pod with { LacksMachine = true } : pod,
                role.IdOffset + pod.Ordinal,
                role.IsBroker
            )
            {
                IsVoter = role.HasVote(pod.Ordinal),
                // This applies only to brokers, because the step that removes brokers waits for them to terminate.
                IsBeingRemoved =
                    role.IsBroker
                    && pod.IsTerminating
                    && !DetachedPods.MembersOf(statefulSet).Union(role.Ordinals).Contains(pod.Ordinal),
            },
        ];

    private static bool IsDrained(NodeRoleView role, int broker, ObservedState observed) =>
        observed.FindIfObserved(ResourceKinds.ObjectOf(role.Identity.Cluster.Key)) is { } live
        && ReadableClusters.Contains(live)
        && ReadableClusters.Read(live).Status?.Automation?.DrainedBrokers?.Contains(broker) == true;
}

/// <summary>The state of the nodes of one role. Immutable.</summary>
/// <param name="Ready">The number of pods that are ready and not terminating.</param>
/// <param name="IsObserved">
/// Whether the StatefulSet controller has observed the newest template, so that a deleted pod is recreated from it.
/// </param>
/// <param name="IsCurrent">
/// Whether the StatefulSet controller has observed the newest template and all pods were created from it.
/// </param>
public sealed record RoleNodes(
    bool IsBroker,
    int Desired,
    int Existing,
    int Ready,
    bool IsObserved,
    bool IsCurrent,
    ImmutableArray<string> Unready
)
{
    public bool IsZooKeeper { get; init; }

    public bool IsSettled => IsCurrent && Existing == Desired && Ready == Desired && Unready.IsEmpty;

    internal RoleNodes Add(RoleNodes pool) =>
        new(
            IsBroker,
            Desired + pool.Desired,
            Existing + pool.Existing,
            Ready + pool.Ready,
            IsObserved && pool.IsObserved,
            IsCurrent && pool.IsCurrent,
            Unready.AddRange(pool.Unready)
        );

    internal static RoleNodes Of(NodeRoleView role, KubeObject? statefulSet, ImmutableArray<PodView> pods) =>
        new(
            role.IsBroker,
            role.Spec.Replicas,
            pods.Length,
            pods.Count(IsReady),
            IsGenerationObserved(statefulSet),
            IsGenerationObserved(statefulSet) && pods.All(pod => pod.IsCurrent(statefulSet!)),
            [
                .. role
                    .DesiredOrdinals.Select(role.PodName)
                    .Where(name => !pods.Any(pod => pod.Name == name && IsReady(pod))),
            ]
        )
        {
            IsZooKeeper = role.IsZooKeeper,
        };

    private static bool IsGenerationObserved(KubeObject? statefulSet) =>
        statefulSet?.ObservedGeneration == statefulSet?.Generation && statefulSet is not null;

    private static bool IsReady(PodView pod) => pod.IsReady && !pod.IsTerminating;
}
