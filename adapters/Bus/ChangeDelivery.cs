using System.Diagnostics.CodeAnalysis;
using GitOpsKafka.Platform.Events;

namespace GitOpsKafka.Adapters.Bus;

/// <summary>The delivery of one event to a handler. Thread-safe.</summary>
[SuppressMessage(
    "Design",
    "CA1001",
    Justification = "The token source has no timer or wait handle to free, and handlers may keep the token."
)]
public sealed class ChangeDelivery
{
    private readonly CancellationTokenSource _superseded = new();

    internal ChangeDelivery(EventEnvelope envelope, int partition, long offset) =>
        (Envelope, Partition, Offset) = (envelope, partition, offset);

    public EventEnvelope Envelope { get; }

    public int Partition { get; }

    public long Offset { get; }

    /// <summary>The number of the attempt, starting at 1. Each failure of the handler increments it.</summary>
    public int Attempt { get; internal set; } = 1;

    /// <summary>
    /// Canceled when a change of the same resource with a strictly higher commit sequence is queued behind this one, so
    /// that a long wait can end early. A blocked or unblocked event is superseded by any later event of those two
    /// types.
    /// </summary>
    public CancellationToken Superseded => _superseded.Token;

    /// <summary>The newer event that is queued behind this one; null if there is none.</summary>
    public EventEnvelope? SupersededBy { get; private set; }

    internal void Supersede(EventEnvelope newer)
    {
        if (!IsOlder(Envelope, newer) || (SupersededBy is { } current && !IsOlder(current, newer)))
            return;
        SupersededBy = newer;
        _superseded.Cancel();
    }

    // Commit sequences of different repositories are not comparable.
    private static bool IsOlder(EventEnvelope left, EventEnvelope right) =>
        (left.Data, right.Data) switch
        {
            (
                PlatformEvent.ChangeRequested { Cause.Commit: var older },
                PlatformEvent.ChangeRequested { Cause.Commit: var newer }
            ) => older.Source == newer.Source && older.Sequence < newer.Sequence,
            (not PlatformEvent.ChangeRequested, not PlatformEvent.ChangeRequested) => true,
            _ => false,
        };
}
