namespace GitOpsKafka.Worker.Scheduling;

/// <summary>States for which objects a <see cref="ControlLoop"/> runs, and when. Immutable.</summary>
/// <param name="Activity">The words between "Failed to" and an object in the log, such as <c>tear down</c>.</param>
/// <param name="Types">The types of the objects.</param>
internal sealed record LoopSettings(string Activity, params ImmutableArray<ResourceType> Types)
{
    /// <summary>Whether the loop also runs for the objects that another worker owns.</summary>
    public bool RunsOnEveryWorker { get; init; }

    /// <summary>The time between two reconciliations of an object; null if only triggers start them.</summary>
    public TimeSpan? Interval { get; init; }

    /// <summary>How long the queue collects a burst of triggers before it starts the reconciliations.</summary>
    public TimeSpan Debounce { get; init; }

    /// <summary>Selects the types whose changes trigger the selected objects.</summary>
    public Predicate<ResourceType> Watches { get; init; } = _ => false;

    public ParentTrigger ParentTrigger { get; init; }

    /// <summary>
    /// How many resources of one parent are reconciled at a time; null for no limit. The first one runs alone, so that
    /// an unreachable parent costs one request.
    /// </summary>
    public int? ConcurrencyPerParent { get; init; }

    /// <summary>
    /// Whether one object is reconciled at a time. A loop that writes the statuses of thousands of resources then
    /// leaves the API server to the changes. Such a loop must not wait for any other server.
    /// </summary>
    public bool IsSequential { get; init; }
}
