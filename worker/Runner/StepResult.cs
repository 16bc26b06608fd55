namespace GitOpsKafka.Worker.Runner;

/// <summary>
/// The result of one step of an <see cref="IKindController"/>: either the <see cref="Outcome"/> of the change, or the
/// request for another step. A closed hierarchy. Immutable.
/// </summary>
internal abstract record StepResult
{
    private protected StepResult() { }

    /// <summary>The step changed something, and the next step follows immediately.</summary>
    public sealed record Replan : StepResult;

    /// <summary>The change must wait. The next step follows after a watch event or a poll interval.</summary>
    /// <param name="Reason">The CamelCase reason for the status, and for the failure if the deadline expires.</param>
    public sealed record Requeue(string Reason, string Message) : StepResult
    {
        /// <summary>
        /// A fingerprint that changes when the awaited work makes progress, which restarts the deadline. Empty if no
        /// work is in progress.
        /// </summary>
        public string Progress { get; init; } = "";

        /// <summary>Whether the work in progress belongs to another change, and this one waits for its turn.</summary>
        public bool IsQueued { get; init; }

        /// <summary>
        /// The deadline of a wait for the resource's own pods. If it is null, the change waits for a dependency, and
        /// <see cref="WorkerOptions.DependencyTimeout"/> applies.
        /// </summary>
        public RolloutDeadline? Deadline { get; init; }

        /// <summary>Creates a wait for the resource's own pods.</summary>
        /// <param name="waitingFor">A phrase that follows "waiting for".</param>
        public static Requeue ForRollout(string waitingFor, string progress, RolloutDeadline deadline) =>
            new("DeadlineExceeded", waitingFor) { Progress = progress, Deadline = deadline };
    }
}
