namespace GitOpsKafka.Controllers.Clusters;

/// <summary>The result of one execution of an <see cref="IClusterStep"/>. A closed hierarchy. Immutable.</summary>
internal abstract record ClusterStepResult
{
    private ClusterStepResult() { }

    /// <summary>The step has nothing to do, so the next step runs.</summary>
    /// <param name="Snapshot">The snapshot, to which the step may have added observations.</param>
    public sealed record Continue(ClusterSnapshot Snapshot) : ClusterStepResult;

    /// <summary>The step changed something, so the cluster must be observed and planned again.</summary>
    public sealed record Replan : ClusterStepResult;

    /// <summary>The step must wait.</summary>
    /// <param name="Reason">What it waits for, as a phrase that follows "waiting for" in the status.</param>
    public sealed record Wait(string Reason) : ClusterStepResult
    {
        /// <summary>
        /// A fingerprint that changes when the awaited work makes progress. Changes of pods count as progress without
        /// it.
        /// </summary>
        public string Progress { get; init; } = "";

        /// <inheritdoc cref="GitOpsKafka.Platform.Kinds.Clusters.Rolling.RollingRestartAction.Wait.IsIntentional"/>
        public bool IsIntentional { get; init; }

        /// <summary>
        /// Whether the wait protects the service level objectives. It has no progress deadline, and unlike an
        /// intentional wait it also delays the later steps.
        /// </summary>
        public bool IsPaused { get; init; }
    }
}
