namespace GitOpsKafka.Core.Rules;

/// <summary>The input of the rules: one write of one object. Immutable.</summary>
/// <param name="Old">The object before the write, or null on create.</param>
/// <param name="New">The object after the write, or null on delete.</param>
/// <param name="Related">The related resources that are known.</param>
public sealed record RuleInput(Resource? Old, Resource? New, IRelatedResources Related)
{
    /// <summary>
    /// The time of the write, which determines whether a rule exception has expired. Null if it is unknown.
    /// Nothing else may depend on it, because the reconciler reuses results for later commits.
    /// </summary>
    public DateTimeOffset? Time { get; init; }

    /// <summary>
    /// Whether the object comes from a repository. A commit is validated as a whole, and again whenever a reconciler
    /// starts, so a commit that was once accepted must not be rejected later.
    /// </summary>
    public bool IsFromGit { get; init; }

    /// <summary>
    /// Whether the planner and the worker enforce the policies for this write. They know which version was applied, so
    /// the rules of policies then only warn.
    /// </summary>
    public bool IsPlanned { get; init; }

    /// <summary>Whether the update reverts an edit that was never applied, so no transition rule applies.</summary>
    public bool IsRevert { get; init; }

    /// <summary>
    /// The resources of a commit while its existing violations are searched among the live resources; otherwise null.
    /// </summary>
    public IRelatedResources? Committed { get; init; }

    /// <summary>Whether <see cref="New"/> is the live resource, in which the ratchet searches for existing violations.</summary>
    public bool IsLive { get; init; }

    /// <summary>Whether a deletion keeps the dependents, as with <c>kubectl delete --cascade=orphan</c>.</summary>
    public bool OrphansDependents { get; init; }

    /// <summary>The object that is being written or deleted.</summary>
    public Resource Subject =>
        New ?? Old ?? throw new InvalidOperationException("The rule input has neither an old nor a new object.");
}
