using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Kinds.Clusters.Growth;
using GitOpsKafka.Core.Kinds.Clusters.Migration;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Replication;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;
using GitOpsKafka.Core.Kinds.Clusters.Scaling;
using GitOpsKafka.Core.Kinds.Clusters.Security;
using GitOpsKafka.Core.Kinds.Clusters.Volumes;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters;

/// <summary>
/// An effect on a KafkaCluster. The name of each case is stored in events, so it must not change. A closed hierarchy.
/// Immutable.
/// </summary>
public closed record ClusterEffect : Effect
{
    /// <summary>Returns whether an effect is complete only if it is planned with the placement of the replicas.</summary>
    public static bool NeedsPlacement(Effect effect) =>
        effect is MovePartitions or RetireVolumes { Brokers.IsEmpty: false };

    /// <summary>Expands volumes while they are in use.</summary>
    /// <param name="Pvcs">All PVCs of the volumes that are being expanded, including those that are complete.</param>
    public sealed record ExpandVolumes(ImmutableArray<PvcExpansion> Pvcs) : ClusterEffect
    {
        public override string Describe() => $"expand volumes: {string.Join(", ", Pvcs.Where(pvc => !pvc.IsExpanded))}";

        public string DescribeProgress() => VolumeExpansion.Describe(Pvcs);

        public override RiskClass Risk => RiskClass.Safe;
    }

    /// <summary>
    /// Empties the removed volumes of one StatefulSet and releases them. A broker restarts once to close its log
    /// directories on them, and every node restarts once to unmount them.
    /// </summary>
    /// <param name="Pods">The nodes that mount one of the volumes.</param>
    /// <param name="Brokers">Those of the nodes that are brokers.</param>
    public sealed record RetireVolumes(
        string StatefulSet,
        ImmutableSortedSet<int> Volumes,
        ImmutableArray<string> Pods,
        ImmutableArray<VolumeDrain> Brokers
    ) : ClusterEffect
    {
        /// <summary>Whether the configuration of the nodes already omits the volumes.</summary>
        public bool HasStarted { get; init; }

        /// <summary>Whether every node is known to run without the volumes, so that they can be released.</summary>
        public bool IsUnused { get; init; }

        /// <summary>The rate at which each broker may copy; null for no limit.</summary>
        public long? BytesPerSecond { get; init; }

        public ReclaimPolicy ReclaimPolicy { get; init; }

        /// <summary>Returns text such as <c>volume 0 of orders-brokers</c>.</summary>
        public string DescribeVolumes() =>
            $"{(Volumes.Count == 1 ? "volume" : "volumes")} {string.Join(", ", Volumes)} of {StatefulSet}";

        public override string Describe() => ClusterEffectText.Of(this);

        public override RiskClass Risk => Pods.IsEmpty ? RiskClass.Safe : RiskClass.Restart;

        public override IEnumerable<string> ListRestartedPods() => Pods;

        public override int CountRestarts() => Pods.Length + Brokers.Count(broker => broker.IsInUse);
    }

    /// <summary>An effect that a <see cref="ClusterRequest"/> causes, and that waits for no other effect.</summary>
    public abstract record Repair(OperationType Request) : ClusterEffect
    {
        /// <summary>Why the worker has requested the repair; null if a user has.</summary>
        public string? Reason { get; init; }

        private protected string Because => Reason is null ? "" : $", because {Reason}";
    }

    /// <summary>Gives a node new, empty volumes, after a check that other nodes have all its data.</summary>
    /// <param name="Pod">Null if the cluster has no such node.</param>
    public sealed record ReplaceNode(int NodeId, string? Pod) : Repair(ClusterRequest.Replace)
    {
        public override string Describe() =>
            Pod is null
                ? $"discard the request to replace node {NodeId}, which does not exist"
                : $"replace {Pod} with an empty node{Because}";

        public override RiskClass Risk => Pod is null ? RiskClass.Safe : RiskClass.Restart;

        public override IEnumerable<string> ListRestartedPods() => Pod is null ? [] : [Pod];
    }

    /// <summary>
    /// Recreates the pod of a node whose volume has failed, before a replacement gives that volume up.
    /// </summary>
    public sealed record RemountVolumes(string Pod, string PodUid) : Repair(ClusterRequest.Remount)
    {
        public override string Describe() => ActionFor(Pod) + Because;

        public override RiskClass Risk => RiskClass.Restart;

        public override IEnumerable<string> ListRestartedPods() => [Pod];

        internal static string ActionFor(string pod) => $"restart {pod} to mount its volumes again";
    }

    /// <summary>Expands PVCs beyond the size in the spec, and restarts a node for which that came too late.</summary>
    /// <param name="Sizes">The new sizes, by the name of the PVC.</param>
    public sealed record GrowVolumes(ImmutableSortedDictionary<string, Quantity> Sizes) : Repair(ClusterRequest.Grow)
    {
        public override string Describe() =>
            Sizes.IsEmpty
                ? "discard a request to grow volumes that the spec does not allow"
                : new GrowthRequest { Sizes = Sizes }.Describe() + Because;

        public override RiskClass Risk => RiskClass.Safe;
    }

    /// <summary>Changes the number of nodes of one role.</summary>
    /// <param name="Role"><c>brokers</c>, <c>controllers</c> or <c>ZooKeeper servers</c>.</param>
    public sealed record ScaleNodes(string Role, int From, int To) : ClusterEffect
    {
        public override string Describe() => $"scale {Role} {From} → {To}";

        /// <summary>A broker is removed only after its replicas have moved, so no record is lost.</summary>
        public override RiskClass Risk => To < From ? RiskClass.Availability : RiskClass.Safe;
    }

    /// <summary>
    /// Moves replicas off brokers before they are removed, onto brokers that were added, or as a rebalance request
    /// specifies.
    /// </summary>
    /// <param name="Request">The goal of the moves.</param>
    /// <param name="Plan">The remaining moves; null while the replica placement is unknown.</param>
    public sealed record MovePartitions(BalanceRequest Request, MovePlan? Plan) : ClusterEffect, IReplicaMoveEffect
    {
        /// <summary>The brokers that are added or removed; null for a requested rebalance.</summary>
        public BrokerScaling? Scaling { get; init; }

        /// <summary>Whether the plan lacks partitions that may be moving, or that the same commit changes.</summary>
        public bool IsEstimate { get; init; }

        /// <summary>
        /// The brokers that should host replicas but are not known to be running. No new move starts without them.
        /// </summary>
        public ImmutableSortedSet<int> UnavailableBrokers { get; init; } = [];

        /// <summary>The racks that the moves assume for those brokers. The scheduler may choose others.</summary>
        public ImmutableSortedDictionary<int, string> AssumedRacks { get; init; } =
            ImmutableSortedDictionary<int, string>.Empty;

        /// <summary>
        /// Whether Kafka has confirmed that the brokers to be removed have no replicas, and that none are being moved
        /// to them.
        /// </summary>
        public bool IsDrained { get; init; }

        /// <summary>Whether Kafka is still moving replicas off the drained brokers. The plan omits those moves.</summary>
        public bool IsDraining { get; init; }

        /// <summary>Whether no other broker can take the replicas of the brokers to be removed.</summary>
        public bool CannotDrain { get; init; }

        /// <summary>The moves within each broker that follow an automatic rebalance; null for other requests.</summary>
        public ImmutableSortedDictionary<int, LogDirPlan>? VolumePlans { get; init; }

        /// <summary>Why the worker has requested the moves; null if a user or a commit has.</summary>
        public string? Reason { get; init; }

        public override string Describe() => ClusterEffectText.Of(this);

        public override RiskClass Risk => RiskClass.Safe;
    }

    /// <summary>Removes brokers, but only after they are drained.</summary>
    /// <param name="StatefulSet">The StatefulSet without those brokers.</param>
    public sealed record EndBrokers(ImmutableSortedSet<int> Brokers, KubeObject StatefulSet) : ClusterEffect
    {
        public override string Describe() =>
            $"remove {ScalingText.DescribeBrokers(Brokers)} once {(Brokers.Count == 1 ? "it is" : "they are")} drained";

        public override RiskClass Risk => RiskClass.Safe;
    }

    /// <summary>Adds or removes KRaft voters, one at a time. The description is part of the change id.</summary>
    /// <param name="ToAdd">The ids of the controllers to add, in order.</param>
    /// <param name="ToRemove">The ids of the controllers to remove, in order.</param>
    public sealed record ChangeVoters(ImmutableArray<int> ToAdd, ImmutableArray<int> ToRemove) : ClusterEffect
    {
        public override string Describe() =>
            string.Join(
                "; ",
                new[] { ("add to the quorum:", ToAdd), ("remove from the quorum:", ToRemove) }
                    .Where(part => !part.Item2.IsEmpty)
                    .Select(part =>
                        $"{part.Item1} {(part.Item2.Length == 1 ? "controller" : "controllers")} "
                        + $"{string.Join(", ", part.Item2)}"
                    )
            );

        public override RiskClass Risk => RiskClass.Safe;
    }

    /// <summary>Completes a <see cref="Quorums.NodeSplit"/> after the voters have changed, or rolls it back.</summary>
    /// <param name="Pods">The combined nodes.</param>
    public sealed record SplitNodes(ImmutableArray<string> Pods, bool IsRollback) : ClusterEffect
    {
        public override string Describe() =>
            IsRollback
                ? "delete the controllers and their PVCs after they have left the quorum"
                : $"restart {string.Join(", ", Pods)} without the controller role; a revert rolls back until the last of "
                    + "them leaves the quorum, which is the point of no return";

        public override RiskClass Risk => IsRollback ? RiskClass.Safe : RiskClass.Restart;

        public override IEnumerable<string> ListRestartedPods() => IsRollback ? [] : Pods;
    }

    /// <summary>Raises the replication of Kafka's own topics. The description is part of the change id.</summary>
    public sealed record ReplicateInternalTopics(ImmutableArray<InternalTopicGoal> Goals) : ClusterEffect
    {
        public override string Describe() => $"raise {string.Join(", ", Goals)}, which a revert does not undo";

        public override RiskClass Risk => RiskClass.Safe;
    }

    public sealed record UpgradeVersion(string From, string To) : ClusterEffect
    {
        /// <summary>Whether a <see cref="Finalize"/> change follows without a further approval.</summary>
        public bool IsFinalizationApproved { get; init; }

        public override string Describe() =>
            $"{(KafkaVersions.IsOlder(To, From) ? "downgrade" : "upgrade")} Kafka {From} → {To}"
            + (IsFinalizationApproved ? ", and later finalize the upgrade, which prevents a downgrade" : "");

        public override RiskClass Risk => RiskClass.Restart;
    }

    /// <summary>Finalizes an upgrade by raising the metadata version and all other features of the release.</summary>
    /// <param name="From">The current metadata version, such as <c>4.2-IV1</c>.</param>
    public sealed record Finalize(string From, string To) : ClusterEffect
    {
        /// <summary>
        /// Whether the version is that of the inter-broker protocol. This is the case with ZooKeeper, and the brokers
        /// restart for it.
        /// </summary>
        public bool IsProtocolUpgrade { get; init; }

        public override string Describe() =>
            IsProtocolUpgrade
                ? $"finalize the upgrade: {MetadataVersions.ProtocolSetting} {From} → {To}, which restarts "
                    + "the brokers and prevents a downgrade"
                : $"finalize the upgrade: metadata version {From} → {To}, which prevents a downgrade";

        public override RiskClass Risk => IsProtocolUpgrade ? RiskClass.Restart : RiskClass.Safe;
    }

    /// <summary>Takes the remaining steps of a migration from ZooKeeper to KRaft, or of its rollback.</summary>
    public sealed record Migrate(MigrationRecord Record, bool IsRollback) : ClusterEffect
    {
        public int Brokers { get; init; }

        public int Controllers { get; init; }

        public ImmutableArray<string> BrokerPods { get; init; } = [];

        /// <summary>Empty in a phase that has no controllers.</summary>
        public ImmutableArray<string> ControllerPods { get; init; } = [];

        /// <inheritdoc cref="UpgradePolicy.MigrationSoak"/>
        public string? Soak { get; init; }

        public override string Describe() => MigrationText.Of(this);

        public override RiskClass Risk => RiskClass.Restart;

        public override IEnumerable<string> ListRestartedPods() => MigrationText.ListRestartedPods(this);

        public override int CountRestarts() => MigrationText.CountRestarts(this);
    }

    /// <summary>Takes the remaining phases of a change of <c>internalTls</c> or <c>authorization</c>.</summary>
    public sealed record ConvertSecurity(SecurityConversion Conversion) : ClusterEffect
    {
        public ImmutableArray<string> Pods { get; init; } = [];

        public ImmutableArray<string> VoterPods { get; init; } = [];

        /// <inheritdoc cref="SecurityConversion.AwaitsEnforcement"/>
        public bool IsEnforcement => Conversion.AwaitsEnforcement;

        public override string Describe() => SecurityText.Of(this);

        public override RiskClass Risk => IsEnforcement ? RiskClass.AccessLoss : RiskClass.Restart;

        public override IEnumerable<string> ListRestartedPods() =>
            SecurityText.ListLaterRestarts(this).Distinct(StringComparer.Ordinal);

        public override int CountRestarts() => SecurityText.ListLaterRestarts(this).Count();
    }

    /// <summary>Performs a rolling restart of the nodes, in the given order.</summary>
    /// <param name="Reasons">The fields that require the restart of at least one node.</param>
    public sealed record RestartNodes(ImmutableArray<string> Pods, ImmutableArray<string> Reasons)
        : ClusterEffect,
            IProgressEffect,
            IRestartEffect,
            IPausableEffect
    {
        /// <summary>
        /// The reasons that each pod itself reveals, by pod name. They are empty if only the template is newer.
        /// </summary>
        public ImmutableDictionary<string, ImmutableArray<string>> ReasonsByPod { get; init; } =
            ImmutableDictionary<string, ImmutableArray<string>>.Empty;

        /// <summary>The pods that need the controller addresses that this change has yet to write.</summary>
        public ImmutableHashSet<string> LackingControllers { get; init; } = [];

        public override string Describe() =>
            $"restart {string.Join(", ", Pods)} because of {string.Join(", ", Reasons)}";

        public override string Abridge(int maxLength) => ClusterEffectText.Abridge(this, maxLength);

        public override RiskClass Risk => RiskClass.Restart;

        public override IEnumerable<string> ListRestartedPods() => Pods;

        public bool IsPausedBy(KubeObject? live) =>
            Pods.All(pod =>
                EffectGate.Decide(EffectClass.Disruptive, GateFacts.None.WithRestartPauses(live), pod) is not null
            );
    }

    /// <summary>Gives running nodes the same CPU without a restart.</summary>
    /// <param name="Pods">At least one.</param>
    public sealed record ResizeNodes(ImmutableArray<PodResize> Pods) : ClusterEffect, IPausableEffect
    {
        public override string Describe() =>
            $"resize {string.Join(", ", Pods.Select(pod => pod.Pod.Key.Name))} to {Pods[0].Cpu} without a restart, "
            + "if Kubernetes can do so in place";

        public override RiskClass Risk => RiskClass.Safe;

        public bool IsPausedBy(KubeObject? live) =>
            Pods.All(pod =>
                !pod.IsApplied
                && EffectGate.Decide(EffectClass.Reversible, GateFacts.None.WithRestartPauses(live), pod.Pod.Key.Name)
                    is not null
            );
    }

    /// <summary>Changes the configuration of running brokers without a restart.</summary>
    public sealed record Reconfigure(ImmutableArray<SettingChange> Changes) : ClusterEffect, IServerConfigEffect
    {
        public override string Describe() => $"reconfigure without restart: {string.Join(", ", Changes)}";

        public override RiskClass Risk => RiskClass.Safe;
    }
}
