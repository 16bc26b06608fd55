namespace GitOpsKafka.Reconciler.Loop;

/// <summary>A planned change in the form in which it is published. Immutable.</summary>
/// <param name="Change">
/// The change. If it continues an earlier change, it has the id, the operation and the cause of that change.
/// </param>
/// <param name="Planned">The change as the planner returned it.</param>
internal sealed record ChangeAttempt(Change Change, Change Planned)
{
    /// <summary>The number of requests that were published for the same change.</summary>
    public int EarlierRequests { get; init; }

    /// <summary>The restarts that the whole change needs, including those of its earlier requests.</summary>
    public int Restarts { get; init; }

    /// <summary>Whether the newest commit of the source is unread or rejected.</summary>
    public bool IsHeadUnknown { get; init; }

    /// <summary>Whether <see cref="RequestArrivals"/> has seen the one-time request of the manifest arrive.</summary>
    public bool HasNewRequest { get; init; }

    /// <summary>Whether an earlier event of the same change has reported all of its drift.</summary>
    public bool IsDriftReported { get; init; }

    /// <summary>The warnings and denials of the rules. Empty unless the change is an update from Git.</summary>
    public ImmutableArray<Violation> Violations { get; init; } = [];
}
