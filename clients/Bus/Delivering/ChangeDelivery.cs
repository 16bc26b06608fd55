using System.Diagnostics.CodeAnalysis;

namespace GitOpsKafka.Clients.Bus.Delivering;

/// <summary>The delivery of one event to a handler. Thread-safe.</summary>
[SuppressMessage(
    "Design",
    "CA1001",
    Justification = "The token source has no timer or wait handle to free, and handlers may keep the token."
)]
public sealed class ChangeDelivery
{
    /// <summary>The approximate size of this object, its key and its entries in the queues.</summary>
    private const int BookkeepingBytes = 512;

    private readonly CancellationTokenSource _superseded = new();
    private readonly ReadOnlyMemory<byte> _bytes;

    // Null for a blocked or unblocked event.
    private readonly (ResourceKey Source, long Sequence, string? Approval)? _commit;
    private readonly bool _isDeletion;
    private readonly LeaderTerm? _term;
    private EventEnvelope? _envelope;
    private volatile ChangeDelivery? _supersededBy;

    internal ChangeDelivery(AuditLogRecord record, EventEnvelope envelope)
    {
        _bytes = record.Bytes;
        _envelope = envelope;
        Offset = record.Offset;
        Lane = LaneKey.Of(envelope.Data);
        _isDeletion = envelope.Data is PlatformEvent.ChangeRequested { Operation: ChangeOperation.Delete };
        _term = LeaderTerm.Of(envelope.Data);
        if (envelope.Data is PlatformEvent.ChangeRequested { Cause.Commit: var commit } request)
            _commit = (commit.Source, commit.Sequence, request.Approval?.Value);
    }

    /// <summary>The event. After <see cref="ReleaseEnvelope"/>, the first access decodes it again.</summary>
    public EventEnvelope Envelope => _envelope ??= ((DecodedEvent.Known)EventCodec.Decode(_bytes)).Envelope;

    public long Offset { get; }

    /// <summary>The number of the attempt, starting at 1. Each failure of the handler increments it.</summary>
    public int Attempt { get; internal set; }

    /// <summary>
    /// Canceled when a change of the same resource is queued behind this one, with a higher commit sequence or with the
    /// same one and another approval, so that a long wait can end early. A blocked or unblocked event is superseded by
    /// any later event of those two types.
    /// </summary>
    public CancellationToken Superseded => _superseded.Token;

    internal LaneKey Lane { get; }

    /// <summary>The memory that the event uses while it waits.</summary>
    internal int BufferedBytes => _bytes.Length + BookkeepingBytes;

    /// <summary>Keeps only the encoded event, which is several times smaller, until a handler needs it.</summary>
    internal void ReleaseEnvelope() => _envelope = null;

    internal void Supersede(ChangeDelivery newer)
    {
        if (!IsOlderThan(newer) || _supersededBy?.IsOlderThan(newer) == false)
            return;
        _supersededBy = newer;
        _superseded.Cancel();
    }

    // Commit sequences of different repositories are not comparable, but a resource that any of them declares must not
    // be deleted. A late event of a former leader will be discarded, so it replaces nothing.
    private bool IsOlderThan(ChangeDelivery other) =>
        other._term?.Precedes(_term) != true
        && (_commit, other._commit) switch
        {
            ({ } older, { } newer) when older.Source == newer.Source => older.Sequence < newer.Sequence
                || (older.Sequence == newer.Sequence && older.Approval != newer.Approval),
            ({ }, { }) => _isDeletion && !other._isDeletion,
            (null, null) => true,
            _ => false,
        };
}
