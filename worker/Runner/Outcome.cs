namespace GitOpsKafka.Worker.Runner;

/// <summary>The outcome of a change, which is the result of its last step. A closed hierarchy. Immutable.</summary>
internal abstract record Outcome : StepResult
{
    private Outcome() { }

    /// <summary>The name in metrics and traces, such as <c>applied</c>.</summary>
    public string Name => GetType().Name.ToLowerInvariant();

    /// <summary>What the canary measured during the change; null if it completed no probe.</summary>
    public ClientImpactData? Clients { get; init; }

    /// <summary>The steps that a failed or superseded run had completed; null if there are none.</summary>
    public ImmutableArray<string>? PartialEffects { get; init; }

    /// <summary>The live state now matches the request.</summary>
    /// <param name="Effects">The steps that this run completed, one line each.</param>
    /// <param name="IsResumed">Whether an earlier, interrupted run applied some or all of the change.</param>
    public sealed record Applied(ImmutableArray<string> Effects, bool IsResumed) : Outcome
    {
        /// <summary>
        /// The hold because of which only the Kubernetes resource was applied; null if there is none.
        /// </summary>
        public Hold? Hold { get; init; }
    }

    public sealed record Unchanged : Outcome;

    /// <summary>A newer change replaced the request.</summary>
    /// <param name="NewerSequence">The sequence number of the newer commit; 0 if it is unknown.</param>
    public sealed record Superseded(long NewerSequence) : Outcome
    {
        /// <summary>Whether the request was withdrawn, so that no newer change follows.</summary>
        public bool IsCanceled { get; init; }
    }

    /// <summary>The change could not be applied.</summary>
    /// <param name="IsRetried">
    /// If true, the reconciler requests the change again while the live state differs. Otherwise it needs manual action
    /// or a new commit.
    /// </param>
    public sealed record Failed(string Reason, string Message, bool IsRetried) : Outcome
    {
        /// <summary>Creates the failure of a change that the planner blocks.</summary>
        public Failed(BlockReason block, bool isRetried = false)
            : this(block.Code, block.Explanation, isRetried) { }
    }
}
