namespace GitOpsKafka.Core.Planning;

/// <summary>The reason why a change is needed. A closed hierarchy. Immutable.</summary>
public closed record Cause
{
    private Cause(Commit commit) => Commit = commit;

    /// <summary>The active commit.</summary>
    public Commit Commit { get; }

    /// <summary>The active commit or an earlier commit changed the desired state.</summary>
    public sealed record FromCommit(Commit Commit) : Cause(Commit)
    {
        /// <summary>
        /// The commit that last changed the resource; null if it is unknown. The planner knows no history and assumes
        /// the active commit, which the reconciler corrects before it publishes the change.
        /// </summary>
        public Commit? ChangedIn { get; init; } = Commit;

        /// <summary>Whether the manifest is unchanged, and takes effect because its parent now allows writes.</summary>
        public bool FollowsParent { get; init; }
    }

    /// <summary>
    /// A resource that is not managed by Git was applied or deleted, or an annotation requests an action.
    /// </summary>
    /// <param name="Managers">
    /// The field managers that own the spec or the annotation, sorted. Empty for a deletion, because Kubernetes does
    /// not record who deleted a resource.
    /// </param>
    public sealed record FromKubectl(Commit Commit, ImmutableArray<string> Managers) : Cause(Commit)
    {
        /// <summary>Why a worker has set the annotation; null if a user has made the change.</summary>
        public string? Reason { get; init; }

        /// <summary>Whether the change follows a number of pods that the manifest omits. Events do not have it.</summary>
        public bool IsScaling { get; init; }
    }

    /// <summary>The live state was changed outside GitOpsKafka.</summary>
    /// <param name="Managers">
    /// The field managers that own the differing fields, sorted. Empty if none can be identified.
    /// </param>
    public sealed record FromDrift(Commit Commit, ImmutableArray<string> Managers) : Cause(Commit)
    {
        /// <inheritdoc cref="Events.CauseData.LastChangeSha"/>
        public string? LastChangeSha { get; init; }
    }
}
