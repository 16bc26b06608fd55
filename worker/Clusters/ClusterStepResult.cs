namespace GitOpsKafka.Worker.Clusters;

/// <summary>The result of one execution of an <see cref="IClusterStep"/>. A closed hierarchy. Immutable.</summary>
internal abstract record ClusterStepResult
{
    private ClusterStepResult() { }

    /// <summary>The step has nothing to do, so the next step runs.</summary>
    public sealed record Continue : ClusterStepResult;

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

        /// <inheritdoc cref="Core.Kinds.Clusters.Rolling.RollingRestartAction.Wait.IsIntentional"/>
        public bool IsIntentional { get; init; }

        /// <summary>Whether the wait has no deadline. Unlike an intentional wait, it delays the later steps.</summary>
        public bool IsPaused { get; init; }

        /// <summary>The cause of a wait that a user has configured, and its way out; null for other waits.</summary>
        public string? Remedy { get; init; }

        /// <param name="field">The field of the spec that sets the soak time.</param>
        public static Wait ForSoak(string reason, string field) =>
            new(reason)
            {
                IsIntentional = true,
                Remedy =
                    $"the change soaks, so you can still roll it back; to finalize it sooner, set a shorter {field}",
            };
    }
}
