using System.Security.Cryptography;

namespace GitOpsKafka.Core.Events;

/// <summary>
/// Computes the hash chain of one producer: <c>chain = SHA-256(chain of the previous event ‖ canonical JSON of this
/// event without "chain")</c>. The JSON text is enough to recompute it. The chain has no key, so it detects an
/// alteration of the audit log only if the later events were not rewritten too. A rewritten or truncated tail is
/// detected only by comparison with a <see cref="ChainHead"/> that is kept elsewhere.
/// </summary>
public static class EventChain
{
    /// <summary>The chain value that precedes the first event: 32 zero bytes in hex.</summary>
    public static string InitialValue { get; } = new('0', 64);

    /// <summary>Encodes the event as the next link in the chain.</summary>
    /// <param name="time">The event time. It is written in UTC.</param>
    /// <param name="source">The CloudEvents source, such as <c>/reconciler/orders-platform</c>.</param>
    /// <param name="traceParent">The W3C Trace Context, or null.</param>
    public static SealedEvent Seal(
        PlatformEvent data,
        DateTimeOffset time,
        string source,
        ChainHead previous,
        string? traceParent
    )
    {
        var unsealed = new EventEnvelope(
            data.EventId,
            source,
            data.About,
            time.ToUniversalTime(),
            data,
            previous.Producer,
            previous.Sequence + 1,
            InitialValue,
            traceParent
        );
        var body = EventCodec.EncodeWithoutChain(unsealed);
        var envelope = unsealed with { Chain = Next(previous.Chain, body) };
        return new SealedEvent(envelope, EventCodec.WithChain(body, envelope.Chain));
    }

    /// <summary>Computes the chain value of an event.</summary>
    /// <param name="previous">The chain value of the previous event; 64 hex digits.</param>
    /// <param name="body">The canonical JSON (RFC 8785) of the event without its <c>chain</c> attribute.</param>
    public static string Next(string previous, ReadOnlySpan<byte> body)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(Convert.FromHexString(previous));
        hash.AppendData(body);
        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }
}
