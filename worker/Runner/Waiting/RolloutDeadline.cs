namespace GitOpsKafka.Worker.Runner.Waiting;

/// <summary>Describes the progress deadline of a change that waits for its own pods. Immutable.</summary>
/// <param name="Timeout">The maximum time without progress.</param>
internal sealed record RolloutDeadline(TimeSpan Timeout)
{
    /// <inheritdoc cref="ProgressDeadline.IsSuspended"/>
    public bool IsSuspended { get; init; }

    /// <summary>Whether a user or an objective requested the wait, in which case its time does not count.</summary>
    public bool IsIntentional { get; init; }

    /// <summary>What the failure names as the cause if the deadline expires; null to name the awaited work.</summary>
    public string? Blocker { get; init; }

    /// <summary>Returns the message of the failure.</summary>
    public string DescribeExpiry(string waitingFor) =>
        Blocker is null
            ? $"no progress for {Timeout} while waiting for {waitingFor}"
            : $"no progress for {Timeout}: {Blocker}";
}
