namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>A status to set on a commit. Immutable.</summary>
/// <param name="Description">Not yet limited to the length and the characters that a provider accepts.</param>
internal sealed record CommitStatus(string Sha, string Branch, CommitState State, string Description)
{
    /// <summary>The number of problems besides the one in the description.</summary>
    public int OtherProblems { get; init; }

    /// <summary>
    /// Whether an earlier process may have reported this commit. The status is then set only if the provider's current
    /// status allows it: a success is not overwritten, and only a pending commit becomes superseded.
    /// </summary>
    public bool IsInherited { get; init; }
}

internal enum CommitState
{
    Pending,
    Success,
    Failure,

    /// <summary>A newer commit became active while this one was pending.</summary>
    Superseded,
}
