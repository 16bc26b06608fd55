namespace GitOpsKafka.Core.Planning.Progress;

/// <summary>What the statuses show of the unfinished work of one resource. Immutable.</summary>
/// <param name="Step">The message of Reconciling; null if no worker has reported the work.</param>
/// <param name="Fingerprint">A value that changes when the work advances.</param>
public sealed record ProgressSign(string? Step, string Fingerprint)
{
    public static ProgressSign None { get; } = new(null, "");

    /// <summary>Whether a worker or a job is active. One of its steps, such as a log recovery, can take long.</summary>
    public bool IsLongRunning { get; init; }

    /// <summary>Why pods of the resource do not run; null if the status names no cause.</summary>
    public PodFailure? Pods { get; init; }

    /// <inheritdoc cref="Kinds.KindDefinition.AllowedWaitOf"/>
    public TimeSpan? AllowedWait { get; init; } = TimeSpan.Zero;
}
