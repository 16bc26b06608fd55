namespace GitOpsKafka.Worker.Runner.Removing;

/// <summary>The state of one attempt to delete a resource. Not thread-safe; held only in memory.</summary>
internal sealed class DeleteRun(RunContext context) : Run(context)
{
    private (Change Change, KubeObject Live)? _plan;

    /// <summary>The planned deletion.</summary>
    public Change Change => Plan.Change;

    /// <summary>The live resource from which the deletion was planned.</summary>
    public KubeObject Live => Plan.Live;

    /// <summary>
    /// Whether the API server has accepted the deletion of the object. The run then only waits for its finalizers.
    /// </summary>
    public bool IsObjectDeleted { get; set; }

    /// <summary>Whether the run has seen or written the mark of <see cref="ConfirmedDeletions"/>.</summary>
    public bool IsMarked { get; set; }

    /// <summary>Whether the API server has rejected that mark.</summary>
    public bool IsMarkRejected { get; set; }

    /// <summary>
    /// Like <see cref="Run.ConfirmedAt"/>, but it outlasts a wait, so that not every retry of a write causes a fetch.
    /// </summary>
    public DateTimeOffset? FetchedAt { get; set; }

    /// <summary>Why a confirmation has failed, which ends the run at its next check; null if none has.</summary>
    public string? Doubt { get; set; }

    /// <summary>The reason of the last failure of a server for which the run has waited; null if there was none.</summary>
    public string? ServerFailure { get; set; }

    /// <summary>How many dependents were left at the last check, and since when none has been removed.</summary>
    public (int Count, DateTimeOffset Since)? Dependents { get; set; }

    /// <summary>The progress that was last reported in the audit log.</summary>
    public string LastProgress { get; set; } = "";

    /// <summary>What the deletion waits for before it deletes anything; null until that is known.</summary>
    public DeletePreparation? Preparation { get; set; }

    public override bool CanBeSuperseded => !IsObjectDeleted;

    private (Change Change, KubeObject Live) Plan =>
        _plan ?? throw new InvalidOperationException($"the deletion of {Request.Resource} is not planned yet");

    public void SetPlan(Change change, KubeObject live) => _plan = (change, live);

    /// <summary>Returns the result of a completed deletion.</summary>
    public StepResult Complete() => new Outcome.Applied([.. CompletedSteps], IsResumed: Live.IsTerminating);
}
