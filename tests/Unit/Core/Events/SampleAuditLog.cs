using CsCheck;
using GitOpsKafka.Tests.Support.Events;

namespace GitOpsKafka.Tests.Unit.Core.Events;

/// <summary>
/// Builds an event topic of three partitions with the events of a reconciler and a worker, in partition and offset
/// order.
/// </summary>
internal static class SampleAuditLog
{
    /// <summary>Generates logs of 2 to 14 events, each from a randomly chosen producer.</summary>
    public static readonly Gen<AuditLogRecord[]> Generator = Gen.Select(
            Gen.Bool,
            Gen.Int[0, 4],
            Gen.Int[0, SampleEvents.OneOfEach.Length - 1]
        )
        .Array[2, 14]
        .Select(choices => Build(choices));

    public static AuditLogRecord[] Build(params (bool IsWorker, int Topic, int Kind)[] choices)
    {
        var heads = new[] { ChainHead.Start("reconciler-1"), ChainHead.Start("worker-1") };
        var partitions = new List<AuditLogRecord>[] { [], [], [] };
        foreach (var (isWorker, topic, kind) in choices)
        {
            var chain = isWorker ? 1 : 0;
            var link = Seal(topic, kind, heads[chain]);
            heads[chain] = link.Head;
            var partition = topic % 3;
            partitions[partition].Add(Record(link, partition, partitions[partition].Count));
        }

        return [.. partitions.SelectMany(records => records)];
    }

    public static SealedEvent Seal(int topic, int kind, ChainHead previous)
    {
        var resource = SampleEvents.Topic($"orders-{topic}");
        PlatformEvent data = kind switch
        {
            0 => SampleEvents.Requested($"c{topic}", resource),
            1 => new PlatformEvent.ChangeStarted($"c{topic}", resource, "worker-1", 1),
            2 => new PlatformEvent.ChangeFailed($"c{topic}", resource, "Refused", "Größer als erlaubt\n☂", false, 1),
            _ => new PlatformEvent.ChangeApplied($"c{topic}", resource, ["set retention.ms"], kind, false),
        };
        return EventChain.Seal(
            data,
            SampleEvents.Noon.AddSeconds(previous.Sequence),
            "/" + previous.Producer,
            previous,
            null
        );
    }

    public static AuditLogRecord Record(SealedEvent link, int partition, long offset) =>
        new(partition, offset, link.Envelope.Subject.ToString(), link.Bytes, link.Envelope.Time);

    /// <summary>Renumbers the offsets of each partition, as if the records had been written in this order.</summary>
    public static AuditLogRecord[] Renumber(IEnumerable<AuditLogRecord> records) =>
        [
            .. records
                .GroupBy(record => record.Partition)
                .SelectMany(partition => partition.Select((record, offset) => record with { Offset = offset })),
        ];

    public static EventEnvelope Envelope(AuditLogRecord record) =>
        Assert.IsType<DecodedEvent.Known>(EventCodec.Decode(record.Bytes)).Envelope;

    /// <summary>Returns the newest link of each producer's chain.</summary>
    public static ChainHead[] Heads(IEnumerable<AuditLogRecord> records) =>
        [
            .. records
                .Select(Envelope)
                .GroupBy(link => link.Producer)
                .Select(chain => chain.MaxBy(link => link.Sequence)!)
                .Select(link => new ChainHead(link.Producer, link.Sequence, link.Chain)),
        ];
}
