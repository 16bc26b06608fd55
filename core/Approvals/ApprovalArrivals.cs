using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Approvals;

/// <summary>
/// Decides which approvals and deletion deadlines count: those that this process has seen arrive. It stores nothing,
/// because a restore of Kubernetes or a rebuild from Git brings back everything that is stored. Not thread-safe. See
/// decision 0091.
/// </summary>
/// <param name="startedAt">An annotation that was written before this time can only come from a restore.</param>
/// <param name="authorOf">Names the author of a manifest's last edit.</param>
public class ApprovalArrivals(DateTimeOffset startedAt, Func<DesiredResource, Revision, string> authorOf)
{
    /// <summary>The API server's clock dates the annotations.</summary>
    private static readonly TimeSpan MaxClockSkew = TimeSpan.FromMinutes(1);

    private readonly HashSet<(string Target, string Value)> _seen = [];

    /// <summary>The resources whose approval a change has carried. It ends when that change is complete.</summary>
    private readonly HashSet<ResourceKey> _used = [];

    /// <summary>The resources whose approved change waits for a delay or a soak, which may outlast the approval.</summary>
    private readonly HashSet<ResourceKey> _scheduled = [];

    private Consent _consent = Consent.None;
    private ObservedState _observed = ObservedState.Unknown;
    private Revision? _revision;
    private bool _hasReadHead;

    /// <summary>Returns the consent for the next plan. It is the same instance while nothing changes.</summary>
    public virtual Consent Update(Revision revision, ObservedState observed, DateTimeOffset now)
    {
        if (!ReferenceEquals(revision, _revision))
        {
            var previous = _revision?.Resources ?? revision.Resources.Clear();
            foreach (var (key, before, after) in SnapshotChanges.Between(previous, revision.Resources))
                ReadManifest(key, before, after, revision);
        }

        foreach (var kind in ResourceKinds.All)
        {
            var previous = _observed.Objects.GetValueOrDefault(kind.Type, []);
            foreach (var (key, before, after) in SnapshotChanges.Between(previous, observed.OfType(kind.Type)))
                ReadLive(ResourceKinds.ResourceOf(key), before, after, revision);
        }

        foreach (var (key, granted) in _consent.Approvals)
        {
            if (Approval.Parse(granted.Value)!.End <= now && !_scheduled.Contains(key))
                End(key);
        }

        // The last valid commit of a restored source can precede approvals that have been used.
        _hasReadHead |= observed.Head == HeadState.Current;
        (_revision, _observed) = (revision, observed);
        return _consent;
    }

    /// <summary>Ends the approvals whose change is complete. Call it with the plan of each update.</summary>
    public void Record(Plan plan)
    {
        if (_consent.Approvals.IsEmpty)
            return;
        foreach (var change in plan.Changes.Where(change => change.Approval is not null))
        {
            if (change is { IsScheduled: true } or { IsFinalization: true, Blocked: null })
                _scheduled.Add(change.Key);
            // One commit can start an upgrade and approve its finalization, which is a later change.
            var isForLater = !change.IsFinalization && Approval.Parse(change.Approval!.Value)!.IsOnlyFinalization;
            if (change is { Blocked: null, Desired: not null } && !isForLater)
                _used.Add(change.Key);
        }

        foreach (var key in _used.Except(plan.Changes.Select(change => change.Key)).Where(IsComplete).ToList())
            End(key);
    }

    private void ReadManifest(ResourceKey key, DesiredResource? before, DesiredResource? after, Revision revision)
    {
        var previous = before?.Manifest.Annotation(MetadataKeys.Approve);
        var value = after?.Manifest.Annotation(MetadataKeys.Approve);
        // A revert cancels an approved deletion, and a removal cancels an approved update.
        if (before is null || after is null || (previous != value && previous == GrantedValueOf(key)))
            End(key);
        if (value is not null && IsNew(after!.Manifest, value) && _hasReadHead && revision.Replaces is null)
            Grant(key, value, authorOf(after, revision));
        if (before is null)
            EndDependents(key, revision);
    }

    /// <summary>The approved release of a topic must not become its deletion when only the cluster returns.</summary>
    private void EndDependents(ResourceKey server, Revision revision)
    {
        foreach (var key in _consent.Approvals.Keys.Where(key => !revision.Resources.ContainsKey(key)))
        {
            if (_observed.Find(key) is { } live && ResourceKinds.ParentOf(live) == server)
                End(key);
        }
    }

    private void ReadLive(ResourceKey key, KubeObject? before, KubeObject? after, Revision revision)
    {
        if (before?.Uid != after?.Uid && before is not null)
        {
            End(key);
            SetDeadlineUnseen(key, isUnseen: false);
        }

        if (after is null)
            return;
        var earlier = before?.Uid == after.Uid ? before : null;
        ReadApproval(key, earlier, after, revision.Resources.GetValueOrDefault(key));

        // Only an approval that follows a cancellation resumes the deletion.
        if (FindCanceledDelay(after) is { } canceled && canceled != FindCanceledDelay(earlier))
            End(key);

        var deadline = after.Annotation(MetadataKeys.DeleteAt);
        if (deadline == earlier?.Annotation(MetadataKeys.DeleteAt))
            return;
        SetDeadlineUnseen(key, deadline is not null && !HasArrived(earlier, after, MetadataKeys.DeleteAt));
    }

    /// <summary>Returns the start of the delay of a canceled deletion, or null.</summary>
    private static DateTimeOffset? FindCanceledDelay(KubeObject? live) =>
        live is not null && DeletionDelays.IsCanceled(live) ? Removals.Of(live)!.Since : null;

    private void ReadApproval(ResourceKey key, KubeObject? before, KubeObject after, DesiredResource? desired)
    {
        var previous = before?.Annotation(MetadataKeys.Approve);
        var value = after.Annotation(MetadataKeys.Approve);
        if (value == previous)
            return;

        // A worker writes only the value of the manifest, which is no decision of a user.
        var isFromManifest = value is not null && value == desired?.Manifest.Annotation(MetadataKeys.Approve);
        if (!isFromManifest && previous == GrantedValueOf(key))
            End(key);
        if (
            value is not null
            && HasArrived(before, after, MetadataKeys.Approve)
            && Decisions.FindAuthor(after, MetadataKeys.Approve) is { } author
            && (desired is null || Approval.Parse(value)?.Covers(Approval.Deletion) != true)
        )
            Grant(key, value, author);
    }

    /// <summary>An annotation that comes with its resource may be one that another tool applies again.</summary>
    private bool HasArrived(KubeObject? before, KubeObject after, string annotation)
    {
        var written = FieldOwners.LastWriteTime(after, $"metadata.annotations[{annotation}]");
        var isRecent = written is null || written >= startedAt - MaxClockSkew;
        return IsNew(after, after.Annotation(annotation)!) && before is not null && isRecent;
    }

    /// <summary>Identifies the object in its server, so that a renamed manifest does not renew its approval.</summary>
    private bool IsNew(KubeObject resource, string value)
    {
        var kind = ResourceKinds.Get(resource.Key.Type.Kind);
        var name = Declarations.NameOf(LiveRelatedResources.Read(resource));
        var target = name is null ? $"{resource.Key}" : $"{kind.Name} {name} {kind.ParentOf(resource)}";
        return _seen.Add((target, value));
    }

    /// <summary>
    /// Only a worker compares a topic with Kafka, so its status suffices. A cluster needs a new view.
    /// </summary>
    private bool IsComplete(ResourceKey key)
    {
        var kind = ResourceKinds.Get(key.Kind);
        return _observed.Find(key) is { IsStatusCurrent: true } live
            && ReportedProgress.Of(live).State is ProgressState.Done or ProgressState.Settling
            && ReportedBlock.Of(live) is null
            && (
                kind.IsLossFoundByWorker
                    ? live.Status.Commit == live.Annotation(MetadataKeys.Commit)
                    : kind.IsServerObserved(live, _observed)
            );
    }

    private string? GrantedValueOf(ResourceKey key) => _consent.Approvals.GetValueOrDefault(key)?.Value;

    private void Grant(ResourceKey key, string value, string author)
    {
        End(key);
        if (Approval.Parse(value) is not null)
            _consent = _consent with { Approvals = _consent.Approvals.Add(key, new GrantedApproval(value, author)) };
    }

    private void End(ResourceKey key)
    {
        if (!_consent.Approvals.ContainsKey(key))
            return;
        _used.Remove(key);
        _scheduled.Remove(key);
        _consent = _consent with { Approvals = _consent.Approvals.Remove(key) };
    }

    private void SetDeadlineUnseen(ResourceKey key, bool isUnseen)
    {
        var unseen = isUnseen ? _consent.UnseenDeadlines.Add(key) : _consent.UnseenDeadlines.Remove(key);
        if (unseen != _consent.UnseenDeadlines)
            _consent = _consent with { UnseenDeadlines = unseen };
    }
}
