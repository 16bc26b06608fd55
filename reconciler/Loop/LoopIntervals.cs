namespace GitOpsKafka.Reconciler.Loop;

/// <summary>The intervals of the reconciler's periodic work. Immutable.</summary>
/// <param name="Poll">The time between two polls of the repository.</param>
/// <param name="Retry">The time before a failed poll is retried.</param>
/// <param name="Tick">
/// The time between two passes, and between two queries of Kafka, when nothing triggers one earlier.
/// </param>
/// <param name="Debounce">
/// The minimum delay of a pass after a change in Kubernetes. See <see cref="BurstDelay"/>.
/// </param>
internal sealed record LoopIntervals(TimeSpan Poll, TimeSpan Retry, TimeSpan Tick, TimeSpan Debounce)
{
    public static LoopIntervals Default { get; } =
        new(TimeSpan.FromSeconds(60), TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(30), TimeSpan.FromMilliseconds(50));
}
