using System.Runtime.CompilerServices;

namespace GitOpsKafka.Core.Planning.Commits;

/// <summary>
/// One parsed and validated commit, with either all of its resources or all of its errors. Immutable.
/// </summary>
/// <param name="Resources">Empty if there are errors, because a revision is used completely or not at all.</param>
/// <param name="Errors">Sorted by file, line and column.</param>
/// <param name="Warnings">The violations of rules that only warn, sorted like the errors.</param>
public sealed record Revision(
    Commit Commit,
    ImmutableSortedDictionary<ResourceKey, DesiredResource> Resources,
    ImmutableArray<ManifestError> Errors,
    ImmutableArray<ManifestError> Warnings
)
{
    private static readonly ConditionalWeakTable<object, ConcurrentDictionary<string, DesiredResource[]>> ByKind = [];

    public bool IsValid => Errors.IsEmpty;

    /// <summary>How many documents were skipped because they belong to other tools.</summary>
    public int Skipped { get; init; }

    /// <summary>The SHA of the last active commit if this one does not descend from it; otherwise null.</summary>
    public string? Replaces { get; init; }

    /// <summary>The manifests that skipped files and documents may hide. Their resources are not pruned.</summary>
    public ImmutableArray<IgnoredManifest> Ignored { get; init; } = [];

    /// <summary>
    /// The commit and its most recent first-parent ancestors, newest first. Empty if the source keeps no history.
    /// </summary>
    public ImmutableArray<PastCommit> History { get; init; } = [];

    /// <summary>The resources whose one-time request seems to have been in Git before this process started.</summary>
    public ImmutableArray<ResourceKey> ReturnedRequests { get; init; } = [];

    /// <summary>
    /// For a revision with errors, the last valid head of the branch, which stays active in its place. Null if that
    /// head is unknown or no longer valid, in which case no revision is active.
    /// </summary>
    public Revision? LastValid { get; init; }

    /// <summary>Returns the resources of one kind, sorted by key.</summary>
    public IEnumerable<DesiredResource> OfKind(string kind) =>
        ByKind
            .GetOrCreateValue(Resources)
            .GetOrAdd(kind, _ => [.. Resources.Values.Where(desired => desired.Key.Kind == kind)]);

    /// <summary>Lets the resources of a commit reuse what was derived from those of the previous one.</summary>
    /// <param name="changed">Must include every key at which the two differ.</param>
    internal static void CarryOver(
        ImmutableSortedDictionary<ResourceKey, DesiredResource> previous,
        ImmutableSortedDictionary<ResourceKey, DesiredResource> next,
        ResourceKey[] changed
    )
    {
        SnapshotChanges.Record(previous, next, changed);
        var unchanged = ByKind.GetOrCreateValue(previous).ExceptBy(changed.Select(key => key.Kind), kind => kind.Key);
        ByKind.TryAdd(next, new ConcurrentDictionary<string, DesiredResource[]>(unchanged));
    }
}
