namespace GitOpsKafka.Core.Approvals;

/// <summary>Blocks the changes that destroy records until they are approved. Pure. See decision 0091.</summary>
public sealed class ApprovalGate(Revision revision, ObservedState observed)
{
    private Consent Consent => observed.Consent;

    /// <summary>Ends the block of a change that its kind has planned to wait for an approval, if it has that one.</summary>
    public static Change Release(Change change, GrantedApproval? granted) =>
        change.NeededApproval is { } needed && granted?.Covers(needed.Result) == true
            ? change with
            {
                Blocked = null,
                NeededApproval = null,
            }
            : change;

    /// <inheritdoc cref="Release(Change, GrantedApproval)"/>
    public Change Release(Change change)
    {
        if (change.NeededApproval is null)
            return change;
        var granted = Consent.Approvals.GetValueOrDefault(change.Key);
        // A preview cannot know the approvals of the reconciler, but the status reports a missing one.
        if (Consent.IsAssumed && LiveOf(change.Key) is var live && NeededApproval.Of(live) is null)
            granted ??= live.Annotation(MetadataKeys.Approve) is { } value ? new GrantedApproval(value, "") : null;
        return Release(change, granted);
    }

    /// <summary>
    /// Returns a change without effects that takes an approval to the worker, if it accepts a loss that has already
    /// happened. Otherwise returns null.
    /// </summary>
    public Change? PlanAcceptance(DesiredResource desired)
    {
        if (
            Consent.Approvals.GetValueOrDefault(desired.Key) is not { } granted
            || observed.Find(desired.Manifest.Key) is not { IsTerminating: false } live
            || !ResourceKinds.Of(desired.Value).AcceptsLossWith(granted, live)
        )
            return null;

        var difference = ResourceDifference.Of(Autoscaling.AdoptLiveReplicas(desired, live), revision.Commit, observed);
        if (difference.MustApply)
            return null;

        var change = difference.ToChange([], ExternalDifferences.None.WithVersions([granted.Value]), blocked: null);
        return difference.AttributeToAnnotation(change, MetadataKeys.Approve);
    }

    /// <summary>Returns an update or a creation with its approval, or blocked until it has one.</summary>
    /// <param name="change">A change with its risks.</param>
    public Change CheckUpdate(Change change)
    {
        if (change is not { Desired: { } desired, Blocked: null })
            return change;

        var live = observed.Find(desired.Manifest.Key);
        var needed = FindNeeded(change, desired, live);
        if (
            needed is null
            || Consent.Covers(change.Key, needed.Result)
            || (ThrowawayClusters.AppliesTo(change.Key) && AllowsLoss(desired.Manifest))
        )
            return WithApproval(change);

        var current = desired.Manifest.Annotation(MetadataKeys.Approve) ?? live?.Annotation(MetadataKeys.Approve);
        var block = live is null
            ? needed.ToCreationBlock(revision.Commit.Time, current)
            : FindReported(needed, live) ?? needed.ToBlock(change.Key, revision.Commit.Time, current);
        return change with { NeededApproval = needed, Blocked = block };
    }

    /// <summary>Returns whether a person has approved a deletion. That also lifts the limits of pruning.</summary>
    public bool IsApproved(ResourceKey key)
    {
        if (Consent.Covers(key, Approval.Deletion))
            return true;
        // A preview cannot know the approvals of the reconciler, but a delay starts only after one.
        var live = LiveOf(key);
        return Consent.IsAssumed && DeletionDelays.HasStarted(live) && NeededApproval.Of(live) is null;
    }

    /// <summary>Returns the block of a deletion that needs an approval and lacks it, or null.</summary>
    public BlockReason? CheckDeletion(Change deletion)
    {
        if (IsApproved(deletion.Key) || FindNeeded(deletion) is not { } needed)
            return null;
        return FindReported(needed, LiveOf(deletion.Key))
            ?? needed.ToBlock(deletion.Key, revision.Commit.Time, current: null);
    }

    /// <summary>Adds the approval that a deletion has, or the one that would end its block.</summary>
    public Change Describe(Change deletion)
    {
        if (IsApproved(deletion.Key))
            return WithApproval(deletion);

        var needed = deletion.Blocked?.Code switch
        {
            NeededApproval.Code => FindNeeded(deletion),
            IgnoredManifest.Code or DeletionLimits.EmptyRevision or DeletionLimits.TooManyDeletes => FindNeeded(
                deletion
            ) ?? ForDeletion("a safeguard of pruning blocks the deletion"),
            // An outage or a suspension neither ends the wait for an approval nor hides a force push.
            not null when revision.Replaces is not null || NeededApproval.Of(LiveOf(deletion.Key)) is not null =>
                FindNeeded(deletion),
            _ => null,
        };
        return needed is null ? deletion : deletion with { NeededApproval = needed };
    }

    private NeededApproval? FindNeeded(Change change, DesiredResource desired, KubeObject? live)
    {
        var kind = ResourceKinds.Of(desired.Value);
        var found = live is null ? null : NeededApproval.Of(live);
        if (found?.ManifestHash != desired.Hash)
            found = null;
        var predicted = NeededApproval.ForUpdate(change.Hazards, desired);
        // Only the plan knows which value the commit gives a default, and the approver must see it.
        if (found is not null && found.Result == predicted?.Result && Approval.NamesDefault(found.Result))
            found = found with { Reason = predicted.Reason };
        if (kind.IsLossFoundByWorker && found is not null)
            return kind.MayStillCauseLoss(change, live!, observed) ? found : null;
        if (found is not null && change.Operation == ChangeOperation.Create)
            return found;
        if (predicted is null || found?.Result == predicted.Result)
            return predicted;
        var exemption = kind.FindExemption(predicted.Result);
        if (exemption is null)
            return !Consent.IsAssumed && live is not null && kind.HasUrgentPart(change, live) ? null : predicted;
        // Only a worker can check the exemption, and it reports the need in the status.
        return Consent.IsAssumed ? predicted with { Reason = $"{predicted.Reason}, unless {exemption}" } : null;
    }

    private NeededApproval? FindNeeded(Change deletion)
    {
        var live = LiveOf(deletion.Key);
        if (revision.Replaces is not null || NeededApproval.Of(live)?.HistoryRewritten == true)
        {
            return ForDeletion("the Git history was rewritten, and no longer has this resource") with
            {
                HistoryRewritten = true,
            };
        }

        var kind = ResourceKinds.Get(deletion.Key.Kind);
        if (kind.ExplainRiskyRemoval(live, revision, observed) is { } reason)
            return ForDeletion(reason);
        if (deletion.Risk != RiskClass.DataLoss || kind.PropagatesDeletion(live) || AllowsLoss(live))
            return null;
        return HasNoServer(live) ? null : ForDeletion("the deletion has the risk data loss");
    }

    /// <summary>Without its cluster, only the resource is deleted. A preview may merely lack that cluster.</summary>
    private bool HasNoServer(KubeObject live) =>
        !Consent.IsAssumed
        && ResourceKinds.ParentOf(live) is { } parent
        && observed.Find(parent) is null
        && !revision.Resources.ContainsKey(parent)
        && !observed.Others.Contain(parent);

    /// <summary>Both versions of the cluster must agree, so that the commit that drops the field is guarded.</summary>
    private bool AllowsLoss(KubeObject resource)
    {
        var cluster = ResourceKinds.ParentOf(resource) ?? ResourceKinds.ResourceOf(resource.Key);
        if (!ThrowawayClusters.AllowsLoss(observed.Find(cluster)))
            return false;
        return observed
            .Others.Revisions.Prepend(revision)
            .Select(source => source.Resources.GetValueOrDefault(cluster))
            .All(desired => desired is null || ThrowawayClusters.IsSetIn(desired.Manifest));
    }

    /// <summary>The worker's message says what would be lost.</summary>
    private static BlockReason? FindReported(NeededApproval needed, KubeObject? live) =>
        live is not null
        && NeededApproval.Of(live) is { } reported
        && (reported.Result, reported.ManifestHash) == (needed.Result, needed.ManifestHash)
        && (reported.Reason == needed.Reason || !Approval.NamesDefault(needed.Result))
        && ReportedBlock.Of(live)?.Reason is { Code: NeededApproval.Code } block
            ? block
            : null;

    private static NeededApproval ForDeletion(string reason) => new() { Result = Approval.Deletion, Reason = reason };

    private Change WithApproval(Change change) =>
        Consent.Approvals.GetValueOrDefault(change.Key) is { } granted ? change with { Approval = granted } : change;

    private KubeObject LiveOf(ResourceKey key) => observed.Find(key)!;
}
