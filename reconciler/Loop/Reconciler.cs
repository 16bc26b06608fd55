using System.Diagnostics;
using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Clients.Tracing;
using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Reconciler.EventClusters;

namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Runs reconciliation passes. A pass compares a revision with the observed state and publishes the required changes.
/// It is level-triggered: each event is only a request, and anything that still differs later is requested again. Not
/// thread-safe; passes run one at a time.
/// </summary>
/// <param name="leadership">Provides the term for the events; null if the host has no leader election.</param>
/// <param name="approvals">Decides which approvals count; null for those that arrive from now on.</param>
internal sealed class Reconciler(
    IEventPublisher publisher,
    PlanPolicy policy,
    TimeProvider time,
    RequestLog requests,
    ILogger<Reconciler> logger,
    Leadership? leadership = null,
    EventClusterOutbox? outbox = null,
    ApprovalArrivals? approvals = null
)
{
    /// <summary>
    /// The number of changes whose events are published together. Workers start on the first batch while the later ones
    /// are still being written, and only one batch is serialized at a time.
    /// </summary>
    internal const int MaxBatchChanges = 250;

    /// <summary>
    /// The time between two plans that reuse nothing. They limit the harm if the plan of a kind reads an input that its
    /// definition does not declare.
    /// </summary>
    private static readonly TimeSpan FullPlanInterval = TimeSpan.FromMinutes(10);

    private readonly PlanCache _plans = new(policy);
    private readonly OpenChanges _open = new(time, policy);
    private readonly ApprovalArrivals _approvals = approvals ?? new(time.GetUtcNow(), CommitOrigins.DescribeAuthor);
    private readonly BlockedCreations _creations = new(time);
    private readonly List<Change> _requested = [];
    private readonly HashSet<RiskClass> _newRisks = [];
    private readonly Dictionary<ResourceKey, ImmutableArray<Violation>> _newViolations = [];
    private List<PlatformEvent.ChangeConfirmed> _confirmed = [];
    private long _fullPlanAt = time.GetTimestamp();
    private (long Sequence, bool IsUsable) _lastPublished;

    /// <summary>The changes that the last pass published, even if it failed afterward.</summary>
    public IReadOnlyList<Change> Requested => _requested;

    /// <summary>The risks of those published changes that the revision has caused, and not an earlier one.</summary>
    public IReadOnlySet<RiskClass> NewRisks => _newRisks;

    /// <summary>The warnings and denials of the same changes as <see cref="NewRisks"/>.</summary>
    public IReadOnlyDictionary<ResourceKey, ImmutableArray<Violation>> NewViolations => _newViolations;

    /// <summary>The differences that commits have declared on servers in the mode Observe.</summary>
    public DeclaredDifferences Differences { get; } = new();

    /// <summary>The drift that the last pass did not publish, because a newer view must confirm it first.</summary>
    public IReadOnlyList<Change> Unconfirmed { get; private set; } = [];

    /// <summary>Whether the next passes publish no request that needs a <see cref="DeletionConfirmation"/>.</summary>
    public bool WithholdsDeletions { get; set; }

    /// <summary>Whether the last pass withheld a deletion that was due.</summary>
    public bool HasWithheldDeletions { get; private set; }

    /// <summary>The next passes request its missing resources even if they are not due; null for none.</summary>
    public DeclaredResources? Repeated { get; set; }

    /// <returns>The plan; null if the revision is rejected.</returns>
    public async Task<Plan?> PassAsync(Revision revision, ObservedState observed, CancellationToken cancellationToken)
    {
        _requested.Clear();
        _newRisks.Clear();
        _newViolations.Clear();
        Unconfirmed = [];
        HasWithheldDeletions = false;
        if (!revision.IsValid)
        {
            await PublishAsync(revision, plan: null, [], cancellationToken);
            return null;
        }

        var started = time.GetTimestamp();
        // The first pass of a new commit is never the one that reuses nothing.
        if (time.GetElapsedTime(_fullPlanAt) >= FullPlanInterval && revision.Commit.Sequence <= _lastPublished.Sequence)
        {
            _plans.Clear();
            _fullPlanAt = started;
        }

        if (revision.Replaces is not null && revision.Commit.Sequence > _lastPublished.Sequence)
            requests.Clear();
        observed = observed with { Consent = _approvals.Update(revision, observed, time.GetUtcNow()) };
        var plan = Differences.Attribute(_plans.GetPlan(revision, observed), revision, observed);
        _approvals.Record(plan);
        requests.Update(plan);
        _open.Update(plan, revision, observed);
        if (leadership?.Term is null)
            _open.WithdrawInherited(plan, revision);
        var due = plan.Changes.Where(IsDue).Concat(_open.Withdrawals).ToList();
        var admission = new AdmissionPreview(plan, observed, revision.Commit.Time);
        due.RemoveAll(change => _open.WouldAbandonChange(change, admission));
        Unconfirmed = due.FindAll(_open.IsUnconfirmedDrift);
        due = [.. due.Except<Change>(Unconfirmed, ReferenceEqualityComparer.Instance)];
        if (WithholdsDeletions)
            HasWithheldDeletions = due.RemoveAll(DeletionConfirmation.IsNeededFor) > 0;
        // A worker applies only the last event of a resource, so the blocks that a status reports come last.
        var endedBlocks = _creations
            .FindReverted(plan, revision)
            .Concat(plan.ResolvedBlocks.Where(requests.IsDue))
            .ToList();
        if (due.Count + endedBlocks.Count > 0 || revision.Commit.Sequence > _lastPublished.Sequence)
            TracePlan(plan, due.Count);
        // The first batch also reports the revision and the ended blocks, so it is needed even without changes.
        foreach (var batch in due.Chunk(MaxBatchChanges).DefaultIfEmpty([]))
        {
            var attempts = Array.ConvertAll(batch, change => _open.ToAttempt(change, admission));
            await PublishBatchAsync(revision, plan, attempts, endedBlocks, cancellationToken);
            endedBlocks = [];
        }

        logger.PassEnded(plan.Changes.Length, due.Count, time.GetElapsedTime(started).TotalMilliseconds);
        return plan;
    }

    /// <summary>Publishes the confirmations that the previous call did not have.</summary>
    public async Task ConfirmAsync(List<PlatformEvent.ChangeConfirmed> confirmed, CancellationToken cancellationToken)
    {
        PlatformEvent[] batch = [.. confirmed.Except(_confirmed)];
        if (batch.Length > 0)
            await PublishAsync(batch, cancellationToken);
        _confirmed = confirmed;
    }

    private bool IsDue(Change change) =>
        (requests.IsDue(change) && !_open.IsRedundant(change))
        || requests.HasNewConsent(change)
        || _open.RevertsLastRequest(change)
        || _open.IsScaledAgain(change)
        || (leadership?.Term is null && _open.IsInheritedRequest(change))
        || (change.Blocked is null && Repeated?.IsMissing(change.Key) == true);

    /// <summary>Adds the span of a plan after it is complete, because most plans are idle and get none.</summary>
    private static void TracePlan(Plan plan, int due)
    {
        if (Activity.Current is not { } pass)
            return;
        using var span = Spans.StartChild("plan", new DateTimeOffset(pass.StartTimeUtc, TimeSpan.Zero));
        span?.SetTag("gitopskafka.changes", plan.Changes.Length).SetTag("gitopskafka.changes.due", due);
    }

    /// <summary>Publishes and records one batch, so that it is not repeated if a later batch fails.</summary>
    private async Task PublishBatchAsync(
        Revision revision,
        Plan plan,
        ChangeAttempt[] attempts,
        List<ReportedBlock> endedBlocks,
        CancellationToken cancellationToken
    )
    {
        var changes = Array.ConvertAll(attempts, attempt => attempt.Planned);
        var changeEvents = attempts.SelectMany(attempt => ReconcilerEvents.Of(attempt, plan));
        var events = endedBlocks
            .Select(block => ReconcilerEvents.Of(block, _open.FindRestoringCommit(block.Key, revision)))
            .Concat(changeEvents);
        await PublishAsync(revision, plan, events, cancellationToken);
        requests.RecordPublished(plan, changes, endedBlocks);
        _plans.RecordRequested(changes);
        _open.RecordPublished(attempts);
        _creations.RecordPublished(changes, endedBlocks);
        _requested.AddRange(changes);
        foreach (var attempt in attempts)
        {
            if (attempt.Change.Cause is not Cause.FromCommit cause || cause.Commit.Sha != revision.Commit.Sha)
                continue;
            _newRisks.UnionWith(attempt.Change.Hazards.Select(hazard => hazard.Risk));
            if (!attempt.Violations.IsEmpty)
                _newViolations[attempt.Change.Key] = attempt.Violations;
        }

        foreach (var block in endedBlocks)
            logger.ChangeUnblocked(block.Key, block.Reason.Code);
        foreach (var change in attempts.Select(attempt => attempt.Change))
            logger.ChangeRequested(
                change.Operation,
                change.Key,
                CauseData.Of(change).Origin,
                change.Blocked?.Code ?? "requested"
            );
    }

    /// <summary>
    /// Publishes events. A new revision is reported once, before its changes but in the same batch, because each batch
    /// waits for a disk write.
    /// </summary>
    private async Task PublishAsync(
        Revision revision,
        Plan? plan,
        IEnumerable<PlatformEvent> events,
        CancellationToken cancellationToken
    )
    {
        // A revision that is active again because its successor was rejected has already been reported. The same commit
        // can get a different result when the allowed signers change.
        var isNew =
            revision.Commit.Sequence > _lastPublished.Sequence
            || (revision.Commit.Sequence == _lastPublished.Sequence && revision.IsValid != _lastPublished.IsUsable);
        if (leadership?.Term is { } term)
            events = events.Select(term.AddTo);
        PlatformEvent[] batch = isNew ? [ReconcilerEvents.Of(revision, plan), .. events] : [.. events];
        if (batch.Length > 0)
            await PublishAsync(batch, cancellationToken);
        if (!isNew)
            return;
        _lastPublished = (revision.Commit.Sequence, revision.IsValid);
        if (revision.IsValid)
            logger.RevisionObserved(revision.Commit.ShortSha, revision.Commit.Branch, revision.Resources.Count);
        else
            logger.RevisionRejected(
                revision.Commit.ShortSha,
                revision.Commit.Branch,
                revision.Errors.Length,
                revision.Errors[0].ToString()
            );
    }

    /// <summary>
    /// Publishes a batch without the events that are too large. An event contains user-controlled content, and one
    /// oversized event must not block all other changes.
    /// </summary>
    private async Task PublishAsync(PlatformEvent[] batch, CancellationToken cancellationToken)
    {
        // The events carry this span as their traceparent.
        using var span = Spans.StartChild("publish", kind: ActivityKind.Producer);
        span?.SetTag("messaging.batch.message_count", batch.Length);
        try
        {
            await SendAsync(batch, cancellationToken);
        }
        catch (EventTooLargeException tooLarge)
        {
            foreach (var dropped in tooLarge.Events)
                logger.EventDropped(dropped.EventType, dropped.About);
            await SendAsync(
                [.. batch.Except<PlatformEvent>(tooLarge.Events, ReferenceEqualityComparer.Instance)],
                cancellationToken
            );
        }
    }

    private Task SendAsync(PlatformEvent[] batch, CancellationToken cancellationToken) =>
        outbox is null
            ? publisher.PublishAsync(batch, cancellationToken)
            : outbox.PublishAsync(publisher, batch, cancellationToken);
}
