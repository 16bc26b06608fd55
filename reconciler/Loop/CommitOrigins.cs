using GitOpsKafka.Reconciler.Rendering;

namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Finds the commit that last changed a resource. The active commit may belong to another team, which must neither be
/// named as the author nor become visible through the change. Not thread-safe.
/// </summary>
internal sealed class CommitOrigins
{
    /// <summary>The commits of the resources that were added, changed or removed after the first revision.</summary>
    private readonly Dictionary<ResourceKey, Commit> _changed = [];

    /// <summary>The keys of <see cref="_changed"/> that the active revision no longer contains.</summary>
    private readonly HashSet<ResourceKey> _removed = [];

    /// <summary>The first revision without its resources. Its history shows what happened before the start.</summary>
    private Revision? _first;
    private Revision? _active;
    private Commit? _lastRecorded;

    /// <summary>Records which resources a revision has changed. It does nothing if the revision is not new.</summary>
    public void Update(Revision revision, ObservedState observed)
    {
        var previous = _active;
        _active = revision;
        _first ??= revision with { Resources = revision.Resources.Clear() };
        if (previous is null || ReferenceEquals(previous, revision))
            return;

        _removed.RemoveWhere(revision.Resources.ContainsKey);
        _removed.RemoveWhere(key => observed.Find(ResourceKinds.ObjectOf(key)) is null && _changed.Remove(key));

        var newCommits = NewerThan(previous.Commit.Sha, revision).ToList();
        foreach (var (key, before, after) in SnapshotChanges.Between(previous.Resources, revision.Resources))
        {
            if (after is null)
            {
                Record(key, FindRemoval(before!, newCommits), revision);
                _removed.Add(key);
            }
            else if (before?.Hash != after.Hash)
            {
                Record(key, FindLastEdit(after, newCommits), revision);
            }
        }
    }

    /// <summary>Returns the commit that last changed the resource of a change, or null if it is unknown.</summary>
    /// <param name="live">The live resource; null if it does not exist.</param>
    public Commit? Find(Change change, KubeObject? live)
    {
        if (change.IsOnlyMove && FindMove(change.Desired!) is { } move)
            return move;
        var first = _first!;
        var isOwned = live?.Label(MetadataKeys.Source) == first.Commit.SourceLabel;
        var isApplied =
            isOwned && change.Desired is { } wanted && live!.Annotation(MetadataKeys.DesiredHash) == wanted.Hash;
        var own = _changed.GetValueOrDefault(change.Key);
        if (isApplied && FindChangedInput(change, live!) is { } input && input.Sequence > (own?.Sequence ?? 0))
            return input;
        if (own is not null)
            return own;
        if (isApplied)
        {
            if (AppliedManifest.LastChangeOf(live!) is not { } sha)
                return FindLastEdit(change.Desired!, first.History);
            var recorded = first.History.Where(past => past.Commit.Sha == sha);
            return FindLastEdit(change.Desired!, recorded) ?? first.Commit.WithOnlySha(sha);
        }

        var unapplied = NewerThan(isOwned ? live!.Annotation(MetadataKeys.Commit) : null, first);
        if (change.Desired is { } desired && FindLastEdit(desired, unapplied) is { } edit)
            return edit;
        if (change.Desired is null && unapplied.FirstOrDefault(RemovesResource) is { } removal)
            return WithMerged(removal, RemovesResource);

        // A reported block shows that the change is older than this process, and maybe than its first commit.
        return live is not null && ReportedBlock.Of(live) is not null ? null : first.Commit;

        bool RemovesResource(PastCommit past) => past.Edits.ContainsKey(change.Key);
    }

    /// <summary>Returns the commit that last changed a manifest according to Git, or null if it is unknown.</summary>
    public Commit? FindLastChange(DesiredResource desired) =>
        _changed.GetValueOrDefault(desired.Key) ?? FindLastEdit(desired, _first!.History);

    /// <summary>Names the author and the commit of the last edit of a manifest.</summary>
    public static string DescribeAuthor(DesiredResource desired, Revision revision)
    {
        var commit = FindLastEdit(desired, revision.History) ?? revision.Commit;
        return $"{commit.DescribeAuthors()} in commit {commit.ShortSha}";
    }

    /// <summary>Returns whether the file of a manifest has had two edits since the resource was applied.</summary>
    public static bool MayBeReverted(DesiredResource desired, KubeObject live, Revision revision) =>
        NewerThan(live.Annotation(MetadataKeys.Commit), revision)
            .Where(past => FindLastEdit(desired, [past]) is not null)
            .Skip(1)
            .Any();

    private Commit? FindMove(DesiredResource desired) =>
        _active!.History.FirstOrDefault(past => past.ChangesFile(FileOf(desired)))?.Commit;

    /// <summary>The resources of one commit share an instance, because there can be thousands of them.</summary>
    private void Record(ResourceKey key, Commit? edit, Revision revision)
    {
        var commit = (edit ?? revision.Commit) with
        {
            Sequence = revision.Commit.Sequence,
            NewerCommits = edit is null ? 0 : NewerThan(edit.Sha, revision).Count(),
        };
        _changed[key] = _lastRecorded = commit == _lastRecorded ? _lastRecorded : commit;
    }

    /// <summary>
    /// Returns the last commit that changed a referenced resource, if generated objects or a server must follow it.
    /// Only the same namespace counts, because another namespace can belong to another team.
    /// </summary>
    private Commit? FindChangedInput(Change change, KubeObject live)
    {
        var followsInput = OpenChange.WritesObjects(change) || change.Cause is Cause.FromCommit { FollowsParent: true };
        // An object that is missing in the mode Observe looks like a failure, but only the switch to Manage creates it.
        var endsObservation =
            change is { Blocked: null, Effects.IsEmpty: false } && ObserveMode.FindObservedServer(live) is not null;
        if (!endsObservation && (change.IsInProgress || change.Failure is not null || !followsInput))
            return null;
        return ReferencesOf(change)
            .Where(target => target.Namespace == change.Key.Namespace)
            .Select(target => _changed.GetValueOrDefault(target))
            .MaxBy(commit => commit?.Sequence);
    }

    private static IEnumerable<ResourceKey> ReferencesOf(Change change) =>
        ResourceKinds.Get(change.Key.Kind).TargetsOf(change.Key.Namespace, change.Manifest);

    private static IEnumerable<PastCommit> NewerThan(string? sha, Revision revision) =>
        revision.History.TakeWhile(past => past.Commit.Sha != sha);

    private static Commit? FindRemoval(DesiredResource removed, IEnumerable<PastCommit> commits) =>
        FindLastEdit(removed, commits.Select(past => past.WithoutAddedParentsOf(FileOf(removed))));

    private static string FileOf(DesiredResource desired) =>
        desired.Location[..Math.Max(0, desired.Location.LastIndexOf(':'))];

    /// <summary>
    /// Returns the first of the commits that changed a manifest. If no comparison shows one, it returns the first that
    /// changed its file, or the folder from which it is rendered.
    /// </summary>
    private static Commit? FindLastEdit(DesiredResource desired, IEnumerable<PastCommit> commits)
    {
        var file = FileOf(desired);
        var slash = file.LastIndexOf('/');
        var folder = file[..Math.Max(0, slash)];
        var isRendered = RenderMarker.IsMarkerName(file[(slash + 1)..]);
        var history = commits.ToList();
        if (history.Find(MayEdit) is { } edit)
            return WithMerged(edit, MayEdit);
        return history.Find(past => isRendered ? past.ChangesFolder(folder) : past.ChangesFile(file))?.Commit;

        bool MayEdit(PastCommit past) =>
            isRendered ? past.MayEditRendered(desired.Key, folder) : past.MayEdit(desired.Key, file);
    }

    /// <summary>Returns a commit, and for a merge also the merged commit that made the edit.</summary>
    private static Commit WithMerged(PastCommit past, Func<PastCommit, bool> isEdit) =>
        past.Merged.FirstOrDefault(isEdit)?.Commit is { } edit
            ? past.Commit with
            {
                Merged = new MergedCommit(edit.Sha, edit.Author, edit.Message),
            }
            : past.Commit;
}
