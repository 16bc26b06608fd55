using GitOpsKafka.Clients.Kafka.Moving;
using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Worker.Migrations;

namespace GitOpsKafka.Worker.Runner;

/// <summary>The state of one attempt to apply a resource. Not thread-safe; held only in memory.</summary>
internal class ChangeRun(RunContext context, DesiredResource desired) : Run(context)
{
    private string _lastWrites = "";

    public DesiredResource Desired { get; protected set; } = desired;

    /// <summary>Whether the reconciler has rated the change as a loss of data.</summary>
    public bool MayLoseData => Request.Effects.Any(effect => effect.Risk == RiskClass.DataLoss);

    /// <summary>Whether the comparison with the server has shown a loss of data.</summary>
    public bool HasFoundLoss { get; set; }

    /// <summary>Whether the first step has begun, so that any further step may follow a wait.</summary>
    public bool HasTakenStep { get; set; }

    /// <summary>The parent with which the manifest has passed the rules and policies; null if it has not.</summary>
    public IRelatedResources? CheckedWith { get; set; }

    /// <summary>Whether the <see cref="AcceptanceGuard"/> has recorded the manifest as applied.</summary>
    public bool IsAccepted { get; set; }

    /// <summary>The response to the last write of the manifest; null if the run has not written it.</summary>
    public KubeObject? WrittenResource { get; set; }

    /// <summary>What <see cref="AcceptanceGuard.StoreAppliedAsync"/> has last stored; null before that.</summary>
    public AppliedManifest? StoredRecord { get; set; }

    /// <summary>Whether a check has failed. The deletion of the live resource then does not end the checks.</summary>
    public bool WasDenied { get; set; }

    /// <summary>Since when a topic fits its budgets unless another one is still growing; null after a denial.</summary>
    public DateTimeOffset? FitsBudgetSince { get; set; }

    /// <summary>Whether the manifest is allowed only because the accepted version has the same violation.</summary>
    public bool KeepsViolation { get; set; }

    /// <summary>Whether the run has waited for its source to read a valid commit.</summary>
    public bool HasAwaitedSource { get; set; }

    /// <summary>
    /// Whether the run restores a state that the server has had. The request alone does not prove that, because the
    /// rest of a failed change is planned as drift too.
    /// </summary>
    public bool RevertsDrift { get; } =
        context is { Request.Operation: ChangeOperation.Restore, Resource.Live: { } found }
        && UnconfirmedStatus.WasLastReady(found)
        && found.Status.Commit == found.Annotation(MetadataKeys.Commit);

    /// <summary>Whether the run has found a deletion that had begun, so that the object may no longer exist.</summary>
    public bool RevertsDeletion { get; } = context.Resource.Live is { } marked && ConfirmedDeletions.IsMarked(marked);

    /// <summary>Whether the resource is applied and the servers of its parent did not respond afterward.</summary>
    public bool IsAwaitingServers { get; set; }

    /// <summary>The timestamp at which the reason for waiting was last reported in the status.</summary>
    public long WaitReportedAt { get; set; }

    /// <summary>The timestamp of the writes that the run waits to observe; null if there were none.</summary>
    public long? WrittenAt { get; set; }

    public MoveProgress Moves { get; } = new();

    /// <summary>The mover of this run; null until replicas must be moved.</summary>
    public ReplicaMover? Mover { get; set; }

    /// <summary>How often this change has removed the throttle of its topic.</summary>
    public int ThrottleRemovals { get; set; }

    /// <returns>The remaining change; null if the live state matches the desired state.</returns>
    public Change? Plan(ObservedState observed)
    {
        var change = Planner.PlanOne(Desired, Request.Cause.ActiveCommit, observed, Request.ChangeId);
        if (change?.NeededApproval is null)
            return change;
        // The reconciler blocks a running change again if its approval is withdrawn.
        var isWithdrawn = ReportedBlock.Of(observed.Find(Resource.Key)!)?.Since > Request.PublishedAt;
        return isWithdrawn ? change : ApprovalGate.Release(change, Request.Approval);
    }

    /// <summary>Returns the record for the status, or null if the resource lacks the desired manifest.</summary>
    public AppliedManifest? RecordFor(KubeObject live)
    {
        var stored = AppliedManifest.StoredIn(live) ?? OriginAnnotations.Convert(live);
        return AppliedManifest.Next(stored, live, Request, Desired, hasWritten: WrittenResource is not null);
    }

    /// <summary>Returns whether this change last wrote the resource, in this run or in an earlier one.</summary>
    public bool IsLastWriterOf(KubeObject? live) => live is not null && RecordFor(live)?.ChangeId == Request.ChangeId;

    /// <summary>Returns whether the request carries an approval of the result.</summary>
    public bool IsApproved(string result) => Request.Approval?.Covers(result) == true;

    /// <summary>
    /// Returns whether the requested change is already complete, and the server was changed afterward. That drift is
    /// left to the reconciler, which reports it before it is reverted, and may be configured not to revert it.
    /// </summary>
    public bool FindsOnlyDrift(ObservedState observed) =>
        Request.Operation != ChangeOperation.Restore
        && CompletedSteps.Count == 0
        && Resource.Live is { } live
        && IsSettled(live)
        && Plan(observed) is { Cause: Cause.FromDrift, Blocked: null } change
        && !IsRequested(change);

    /// <summary>Returns whether the request has an effect of the given type.</summary>
    public bool Requests<T>()
        where T : Effect =>
        Request.Effects.Any(effect => effect.Kind.Equals(typeof(T).Name, StringComparison.OrdinalIgnoreCase));

    /// <summary>Drift that the reconciler has not seen is left to it, because it may only be reported.</summary>
    public bool MayRevert(Effect drift) =>
        Request.Operation == ChangeOperation.Restore || Request.Effects.Any(requested => requested.Describes(drift));

    /// <summary>Returns the result of a run that has reached the desired state.</summary>
    /// <param name="observed">Contains the live resource.</param>
    public virtual StepResult Complete(ObservedState observed)
    {
        // If this run did nothing, the record distinguishes a change that an earlier run completed from one that needed
        // no work.
        if (CompletedSteps.Count == 0 && !IsLastWriterOf(observed.Find(Resource.Key)))
            return new Outcome.Unchanged();
        return new Outcome.Applied([.. CompletedSteps], IsResumed: CompletedSteps.Count == 0);
    }

    /// <summary>
    /// Records the writes of one pass. Identical writes in the next pass mean that something reverts them, such as a
    /// webhook that mutates every write.
    /// </summary>
    /// <returns>
    /// The reason to wait, because writing again immediately would loop forever; null if the run should plan again.
    /// </returns>
    public string? DetectRevertedWrites(IReadOnlyCollection<Effect> writes)
    {
        var previous = _lastWrites;
        _lastWrites = string.Join(
            "; ",
            writes.Select(write =>
                $"{write.Describe()} {string.Join(' ', (write as Effect.ApplyObject)?.Deltas ?? [])}"
            )
        );
        return _lastWrites == previous
            ? $"another controller or webhook to stop reverting these writes: {VerifiedWriter.Describe(writes)}"
            : null;
    }

    /// <summary>
    /// Returns whether the request is for exactly this difference in a server. The switch to Manage applies what a
    /// commit declared in the mode Observe, and only the reconciler can distinguish that from drift.
    /// </summary>
    private bool IsRequested(Change change) =>
        !change.Effects.IsEmpty
        && change.Effects.Length == Request.Effects.Length
        && change.Effects.All(effect => Request.Effects.Any(requested => requested.Describes(effect)));

    /// <summary>An unsettled resource differs because its change was interrupted, which is not drift.</summary>
    private static bool IsSettled(KubeObject live) =>
        live.IsStatusCurrent
        && UnconfirmedStatus.WasLastReady(live)
        && !live.IsConditionTrue("Reconciling")
        && !live.IsConditionTrue("Stalled");
}
