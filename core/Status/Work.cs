namespace GitOpsKafka.Core.Status;

/// <summary>Describes what a worker is doing for a resource, or why it stopped. Immutable.</summary>
/// <param name="Step">A one-line, human-readable description of the current step.</param>
/// <param name="Failure">The reason if the work failed and needs a user action or a new commit.</param>
public sealed record Work(string Step, BlockReason? Failure = null)
{
    /// <summary>
    /// Whether the work failed and the reconciler will request it again as long as any of it remains.
    /// </summary>
    public bool IsRetried { get; init; }

    /// <summary>
    /// What the work is blocked on, as a phrase that follows "waiting for". Null while the work is progressing.
    /// </summary>
    public string? WaitingFor { get; init; }

    /// <summary>Why the work is paused, and how to continue it; null if it is not paused.</summary>
    public string? Remedy { get; init; }

    /// <summary>The hold under which the last change ended; null if there was none.</summary>
    public Hold? Hold { get; init; }

    /// <summary>The confirmation that the work waits for; null if there is none.</summary>
    public ConfirmationRequest? Confirmation { get; init; }

    public string Describe() => WaitingFor is null ? Step : $"{Step}; waiting for {WaitingFor}";

    /// <summary>Returns the health that reports the failure, the hold or the progress of this work.</summary>
    public Health ToHealth() =>
        Failure is { } failure
            ? new Health.Stalled(failure.Code, failure.Explanation)
            : Hold?.ToHealth() ?? ToProgress();

    /// <summary>Returns the health while this work is in progress.</summary>
    public Health ToProgress()
    {
        var progress = new Health.Progressing("Progressing", Describe());
        if (WaitingFor is null && Confirmation is null)
            return progress;
        var details = new ConditionDetails
        {
            Step = Step,
            WaitingFor = WaitingFor,
            Remedy = Remedy,
            Confirmation = Confirmation,
        };
        return progress with { Details = details };
    }
}
