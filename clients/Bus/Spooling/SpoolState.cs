using System.Diagnostics;
using System.Security.Cryptography;
using GitOpsKafka.Clients.Bus.Publishing;

namespace GitOpsKafka.Clients.Bus.Spooling;

/// <summary>The state that results from replaying the records of a spool. Immutable.</summary>
/// <param name="Head">The newest link of the chain, which may not be flushed yet.</param>
/// <param name="Pending">The events that Kafka has not confirmed, by sequence number.</param>
/// <param name="PendingBytes">The total size of the pending events.</param>
/// <param name="Positions">For each partition, an offset before which the topic contains no pending event.</param>
internal sealed record SpoolState(
    ChainHead Head,
    ImmutableSortedDictionary<long, PendingEvent> Pending,
    long PendingBytes,
    ImmutableDictionary<int, long> Positions
)
{
    private static readonly SpoolState Empty = new(
        ChainHead.Start(""),
        ImmutableSortedDictionary<long, PendingEvent>.Empty,
        0,
        ImmutableDictionary<int, long>.Empty
    );

    /// <summary>Creates the state of a new producer.</summary>
    /// <param name="role">The prefix of the producer's name, such as <c>reconciler</c>.</param>
    public static SpoolState Create(string role) => Empty with { Head = StartChain(role) };

    /// <param name="records">The records in file order. The first one names the producer.</param>
    public static SpoolState FromRecords(IEnumerable<SpoolRecord> records) =>
        records.Aggregate(Empty, (state, record) => state.With(record));

    /// <summary>The oldest pending event; null if Kafka has confirmed all events.</summary>
    public PendingEvent? Oldest => Pending.IsEmpty ? null : Pending.First().Value;

    /// <summary>Returns the pending events after one sequence number and up to another, in order.</summary>
    public IEnumerable<PendingEvent> Between(long after, long upTo)
    {
        // Look up each event by key. Skipping the earlier entries would get slower with the number of events in flight.
        for (var next = Math.Max(after + 1, Oldest?.Sequence ?? long.MaxValue); next <= upTo; next++)
        {
            if (Pending.TryGetValue(next, out var pending))
                yield return pending;
        }
    }

    public SpoolState With(SpoolRecord record) =>
        record switch
        {
            SpoolRecord.Header header => this with { Head = header.Head },
            SpoolRecord.Appended appended => With(appended.Event),
            SpoolRecord.Confirmed confirmed => Without(confirmed.Sequence) with
            {
                Positions = Positions.SetItem(
                    confirmed.Partition,
                    Math.Max(Positions.GetValueOrDefault(confirmed.Partition), confirmed.Offset + 1)
                ),
            },
            SpoolRecord.Scanned scanned => this with { Positions = scanned.Positions },
            _ => throw new UnreachableException(),
        };

    /// <summary>Returns a state in which the pending events are sealed again, as the chain of a new producer.</summary>
    public SpoolState ResealOnNewChain(string role)
    {
        var state = Create(role) with { Positions = Positions };
        foreach (var old in Pending.Values)
        {
            var envelope = ((DecodedEvent.Known)EventCodec.Decode(old.Bytes)).Envelope;
            state = state.With(
                PendingEvent.From(
                    EventChain.Seal(envelope.Data, envelope.Time, envelope.Source, state.Head, envelope.TraceParent)
                )
            );
        }

        return state;
    }

    /// <summary>Returns the shortest list of records that reproduces this state.</summary>
    public SpoolRecord[] ToRecords() =>
        [
            new SpoolRecord.Header(Head),
            new SpoolRecord.Scanned(Positions),
            .. Pending.Values.Select(pending => new SpoolRecord.Appended(pending)),
        ];

    // The name is random, so that a process that lost its disk never reuses a chain that has later links in the topic.
    private static ChainHead StartChain(string role) =>
        ChainHead.Start($"{role}-{RandomNumberGenerator.GetHexString(8, lowercase: true)}");

    private SpoolState With(PendingEvent pending) =>
        this with
        {
            // A compacted file names its newest link first, followed by the older pending events.
            Head =
                pending.Sequence > Head.Sequence ? new ChainHead(Head.Producer, pending.Sequence, pending.Chain) : Head,
            Pending = Pending.SetItem(pending.Sequence, pending),
            PendingBytes = PendingBytes + pending.Bytes.Length,
        };

    private SpoolState Without(long sequence) =>
        Pending.TryGetValue(sequence, out var removed)
            ? this with
            {
                Pending = Pending.Remove(sequence),
                PendingBytes = PendingBytes - removed.Bytes.Length,
            }
            : this;
}
