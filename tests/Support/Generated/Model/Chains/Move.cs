using GitOpsKafka.Tests.Support.Generated.Model.Chains.Moves;

namespace GitOpsKafka.Tests.Support.Generated.Model.Chains;

/// <summary>Something that people do to a repository or to a platform. Immutable.</summary>
/// <param name="Weight">How often the generator tries the move, relative to the other moves.</param>
/// <param name="Apply">Returns null if the chain has nothing that the move applies to.</param>
internal sealed record Move(string Name, int Weight, Func<Chain, Dice, Chain?> Apply)
{
    public static ImmutableArray<Move> All { get; } =
    [
        new("edit", 16, EditMoves.EditFields) { DependsOnKind = false },
        new("edit-deletion", 3, EditMoves.EditDeletionFields) { DependsOnKind = false },
        new("switch-mode", 6, EditMoves.SwitchMode),
        new("allow-deletion", 3, EditMoves.SwitchAllowDeletion),
        new("add", 3, StructureMoves.Add),
        new("remove", 5, StructureMoves.Remove),
        new("remove-and-restore", 4, StructureMoves.RemoveAndRestore),
        new("rename", 8, StructureMoves.Rename),
        new("rename-object", 2, StructureMoves.RenameObject),
        new("move-to-team", 5, StructureMoves.MoveToTeam),
        new("move-parent", 4, StructureMoves.MoveParent),
        new("move-file", 2, StructureMoves.MoveFile) { DependsOnKind = false },
        new("duplicate", 4, StructureMoves.Duplicate),
        new("revert", 8, GitMoves.Revert) { MayBeDenied = true, NeedsHistory = true },
        new("typo", 4, GitMoves.MakeTypo) { DependsOnKind = false },
        new("suspend", 4, IncidentMoves.Suspend) { DependsOnKind = false },
        new("kubectl-delete", 4, IncidentMoves.DeleteDeclared),
        new("kubectl-delete-predecessor", 5, IncidentMoves.DeletePredecessor),
        new("delete-namespace", 2, IncidentMoves.DeleteNamespace)
        {
            Scope = ChainScope.Simulator,
            DependsOnKind = false,
        },
        new("outage", 6, IncidentMoves.StartOutage) { Scope = ChainScope.Simulator },
        new("lose-disk", 6, NodeMoves.LoseDisk) { Scope = ChainScope.Simulator },
        new("lose-machine", 6, NodeMoves.LoseMachine) { Scope = ChainScope.Simulator },
    ];

    /// <summary>
    /// The moves for commits that overlap, so that the reconciler may skip any of them. The last commit can be applied
    /// regardless. These histories run without the webhook, so they keep what it would deny.
    /// </summary>
    public static ImmutableArray<Move> Overlapping { get; } =
    [
        .. new Move[]
        {
            new("add-topic", 18, TopicMoves.Add),
            new("remove-topic", 10, (chain, dice) => TopicMoves.Remove(chain, dice, spared: null)),
            new("add-partition", 4, TopicMoves.AddPartition),
            new("mistype-partitions", 6, TopicMoves.MistypePartitions),
            new("set-retention", 4, TopicMoves.SetRetention),
            new("remove-retention", 4, TopicMoves.RemoveRetention),
            new("toggle-replicas", 4, TopicMoves.ToggleReplicas),
            new("toggle-protection", 3, TopicMoves.ToggleProtection),
            new("grow-volumes", 3, ClusterMoves.GrowVolumes),
            new("reconfigure", 7, ClusterMoves.Reconfigure),
            new("upgrade", 10, ClusterMoves.Upgrade),
            new("downgrade", 10, ClusterMoves.Downgrade),
            new("scale", 8, (chain, dice) => ClusterMoves.Scale(chain, dice, dice.Between(3, 6))),
            new("resize-quorum", 2, ClusterMoves.ResizeQuorum),
            new("toggle-second-cluster", 3, (chain, _) => ClusterMoves.ToggleSecondCluster(chain)),
            new("revert", 8, GitMoves.Revert),
            new("typo", 3, GitMoves.MakeTypo),
            new("remove-everything", 4, (chain, _) => GitMoves.RemoveEverything(chain)),
        }.Select(move => move with { MayBeDenied = true }),
    ];

    /// <summary>The narrowest scope that has the move.</summary>
    public ChainScope Scope { get; private init; }

    /// <summary>Whether the move is kept if the webhook will deny a part of it.</summary>
    public bool MayBeDenied { get; private init; }

    /// <summary>
    /// Whether each kind of target deserves its own history in <see cref="ChainGenerator.ForEachMove"/>.
    /// </summary>
    public bool DependsOnKind { get; private init; } = true;

    /// <summary>Whether the move applies only after another commit.</summary>
    public bool NeedsHistory { get; private init; }
}
