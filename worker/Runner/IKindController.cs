namespace GitOpsKafka.Worker.Runner;

/// <summary>
/// Applies and deletes the resources of one kind, one step at a time. A step decides from the observed state, never
/// sleeps and never retries: <see cref="ChangeRunner"/> calls it again. A step lets the failures of servers propagate
/// as exceptions, which the runner classifies. Implementations are thread-safe and keep the state of a change in its
/// run.
/// </summary>
internal interface IKindController
{
    string Kind { get; }

    /// <summary>
    /// Whether a change may start from the cached resource instead of reading it. The controller must then begin each
    /// step with <see cref="ResourceApplier"/>, which verifies the cached resource.
    /// </summary>
    bool StartsFromCache => false;

    /// <summary>
    /// Whether a loop derives the status from the pods of the live resource. Such a loop clears a retried failure as
    /// soon as the pods are healthy.
    /// </summary>
    bool DerivesStatusFromPods => false;

    /// <summary>Creates the state that the steps of one change share.</summary>
    ChangeRun CreateRun(RunContext context, DesiredResource desired) => new(context, desired);

    /// <summary>
    /// Returns the resource whose servers the change needs, or null if there is none. A change with a parent waits
    /// while those servers are unreachable, and reports every failure through <see cref="ReportAsync"/>.
    /// </summary>
    ResourceKey? ParentOf(DesiredResource desired) => null;

    /// <summary>Takes the next step toward the desired state.</summary>
    Task<StepResult> ApplyAsync(ChangeRun run, CancellationToken cancellationToken);

    /// <summary>
    /// Takes the next step of a deletion that the runner has planned. The Kubernetes object is deleted last, with
    /// <see cref="ObjectWriter.DeleteResourceAsync"/>, so that a missing object means that the deletion is complete.
    /// </summary>
    Task<StepResult> DeleteAsync(DeleteRun run, CancellationToken cancellationToken);

    /// <summary>Reports in the status why the change waits or has failed.</summary>
    Task ReportAsync(Run run, Health health, CancellationToken cancellationToken);

    /// <summary>Receives the outcome of a run, with its client impact, before the outcome is published.</summary>
    void RecordOutcome(ChangeRun run, Outcome outcome) { }
}
