using GitOpsKafka.Core.Identity;

namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// The last published change of one resource. It decides whether a planned change is another attempt of it. Not
/// thread-safe.
/// </summary>
/// <param name="live">The live resource at the time of the publication; null if it did not exist.</param>
internal sealed class OpenChange(ChangeAttempt attempt, KubeObject? live, long publishedAt)
{
    private readonly string _plannedId = attempt.Planned.Id;
    private readonly string? _uid = live?.Uid;
    private readonly long? _generation = live?.Generation;
    private readonly Hold? _hold = attempt.Change.Hold;
    private readonly bool _hasFixedId = attempt.Change.HasFixedId;
    private readonly bool _isHandover = Handovers.IsHandover(attempt.Change);
    private readonly bool _leavesWithCluster = ClusterReleases.IsRelease(attempt.Change);
    private readonly bool _isReleased = attempt.Change.Desired?.IsReleased == true;

    /// <summary>The commit that was active at the time of the publication.</summary>
    private readonly string _activeSha = attempt.Planned.Cause.Commit.Sha;

    public string Id { get; } = attempt.Change.Id;

    public ChangeOperation Operation { get; } = attempt.Change.Operation;

    public Cause Cause { get; } = attempt.Change.Cause;

    public ImmutableArray<FieldDelta> Deltas { get; } = attempt.Change.Deltas;

    public ImmutableArray<Violation> Violations { get; } = attempt.Violations;

    /// <summary>The hash of the manifest; null for a deletion.</summary>
    public string? DesiredHash { get; } = attempt.Change.Desired?.Hash;

    /// <inheritdoc cref="DesiredResource.ExternalReplicas"/>
    public int? ExternalReplicas { get; } = attempt.Change.Desired?.ExternalReplicas;

    public bool IsUnmanaged { get; } = attempt.Change.IsUnmanaged;

    public BlockReason? Blocked { get; } = attempt.Change.Blocked;

    /// <summary>The number of published requests, including the last one.</summary>
    public int Requests { get; } = attempt.EarlierRequests + (attempt.Change.Blocked is null ? 1 : 0);

    /// <inheritdoc cref="ChangeAttempt.Restarts"/>
    public int Restarts { get; } = attempt.Restarts;

    public long PublishedAt { get; } = publishedAt;

    /// <summary>The last time at which a worker may have written for the change.</summary>
    public long ActiveAt { get; set; } = publishedAt;

    /// <summary>The time at which neither the plan nor the status showed remaining work; null before that.</summary>
    public long? EndedAt { get; set; }

    /// <summary>Whether a plan has ended the block since it was published.</summary>
    public bool IsBlockResolved { get; set; }

    /// <summary>Returns whether another commit has become active since the publication.</summary>
    public bool PrecedesCommitOf(Change change) => _activeSha != change.Cause.Commit.Sha;

    /// <summary>Returns whether the published deltas include those of a planned change.</summary>
    public bool HasDeltasOf(Change change) => Includes(Deltas, change.Deltas);

    /// <summary>Returns whether a planned change has the same cause, so that it keeps the id of this change.</summary>
    /// <param name="current">The live resource; null if it does not exist.</param>
    public bool IsContinuedBy(Change change, KubeObject? current)
    {
        if (!HasSameGoal(change, current))
            return false;
        if (_hasFixedId || change.HasFixedId)
            return Id == change.Id && EndedAt is null;

        var failure = current is null ? null : FailureOf(current);
        // A block gets its own change, because the outcome of a request would hide it. But a server's rejection is
        // planned as a block between two attempts.
        if (change.Blocked is { } block && Blocked is null && block.Code != failure?.Code)
            return false;
        // A difference that the mode Observe left is applied by the commit that sets Manage.
        if (
            Blocked?.Code == ObserveMode.BlockCode
            && Cause is Cause.FromCommit { FollowsParent: false }
            && change.Blocked != Blocked
        )
            return false;
        // The request of a deletion must name the commit that allows it, and not one under which it was blocked.
        if (Operation == ChangeOperation.Delete && Blocked is not null && change.Blocked is null && change.Id != Id)
            return false;
        // The planner does not know whether a commit or an autoscaler began a scaling, but the number is unchanged.
        var isScaling =
            (Cause, change.Cause)
            is
                (Cause.FromKubectl { IsScaling: true }, Cause.FromCommit)
                or
                (Cause.FromCommit or Cause.FromKubectl { IsScaling: true }, Cause.FromKubectl { IsScaling: true });
        if (isScaling && EndedAt is null)
            return true;
        if (IsUnfinishedWork(change, failure))
            return true;
        if (EndedAt is not null || change.Cause.GetType() != Cause.GetType())
            return false;
        if (Cause is Cause.FromCommit || change.Id == _plannedId)
            return true;

        // The deltas in a server are missing from the plan whenever the cached view has expired. The same manual change
        // can also recur between two passes, which gives it another id under the same commit.
        return _generation == current?.Generation
            && (HasDeltasOf(change) || Includes(change.Deltas, Deltas))
            && (Blocked is not null || PrecedesCommitOf(change));
    }

    private bool HasSameGoal(Change change, KubeObject? current)
    {
        // A worker would drop a request that is older than the live resource, which another leader may have written.
        var isOutdated =
            current?.Label(MetadataKeys.Source) == Cause.Commit.SourceLabel
            && long.TryParse(current.Annotation(MetadataKeys.Sequence), out var sequence)
            && sequence > Cause.Commit.Sequence;
        return !isOutdated
            && DesiredHash == change.Desired?.Hash
            && ExternalReplicas == change.Desired?.ExternalReplicas
            && IsUnmanaged == change.IsUnmanaged
            && _isReleased == (change.Desired?.IsReleased == true)
            && _hold == change.Hold
            // A worker distinguishes a handover and a release from a deletion by the id.
            && _isHandover == Handovers.IsHandover(change)
            && _leavesWithCluster == ClusterReleases.IsRelease(change)
            && (_uid is null || _uid == current?.Uid);
    }

    /// <summary>
    /// Returns whether the status reports that the last request is running or has failed, and the planned change has no
    /// cause of its own. Whatever differs then is the rest of that request.
    /// </summary>
    private bool IsUnfinishedWork(Change change, BlockReason? failure)
    {
        if (Requests == 0 || !(change.IsInProgress || change.Failure is not null || failure is not null))
            return false;
        // Other failures, such as that of a connector's task, leave no difference in the server.
        var isRejected =
            change.Failure is not null || failure?.Code.StartsWith("Refused", StringComparison.Ordinal) == true;
        return change.Cause switch
        {
            Cause.FromDrift drift => drift.Managers.IsEmpty
                && (change.IsInProgress || (isRejected && !WritesObjects(change))),
            Cause.FromKubectl kubectl => Cause is Cause.FromKubectl earlier
                ? kubectl.Managers.SequenceEqual(earlier.Managers)
                : IsUnmanaged && change.IsInProgress,
            _ => true,
        };
    }

    /// <summary>Returns whether the change creates, updates or deletes a Kubernetes object.</summary>
    public static bool WritesObjects(Change change) =>
        change.Effects.Any(effect => effect is Effect.ApplyObject or Effect.ReplaceObject or Effect.DeleteObject);

    /// <summary>Returns the reason for which a worker gave up, or null if the status reports none.</summary>
    public static BlockReason? FailureOf(KubeObject resource) =>
        ReportedProgress.Of(resource) is { State: ProgressState.Failed } progress ? progress.Problem : null;

    private static bool Includes(ImmutableArray<FieldDelta> all, ImmutableArray<FieldDelta> some) =>
        !some.Select(delta => delta.ToString())
            .Except(all.Select(delta => delta.ToString()), StringComparer.Ordinal)
            .Any();
}
