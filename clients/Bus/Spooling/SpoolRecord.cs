using GitOpsKafka.Clients.Bus.Publishing;

namespace GitOpsKafka.Clients.Bus.Spooling;

/// <summary>One record in the spool file. A closed hierarchy. Immutable.</summary>
internal abstract record SpoolRecord
{
    private SpoolRecord() { }

    /// <summary>The first record of a file. It names the producer and the head of its chain.</summary>
    public sealed record Header(ChainHead Head) : SpoolRecord;

    /// <summary>A sealed event that must be sent to Kafka.</summary>
    public sealed record Appended(PendingEvent Event) : SpoolRecord;

    /// <summary>Kafka has stored the event at this partition and offset.</summary>
    public sealed record Confirmed(long Sequence, int Partition, long Offset) : SpoolRecord;

    /// <summary>The topic contains no pending event before these offsets.</summary>
    public sealed record Scanned(ImmutableDictionary<int, long> Positions) : SpoolRecord;

    public byte[] ToBytes()
    {
        using var stream = new MemoryStream();
        using var writer = new BinaryWriter(stream);
        Write(writer);
        writer.Flush();
        return stream.ToArray();
    }

    /// <exception cref="EndOfStreamException">The bytes are truncated.</exception>
    /// <exception cref="InvalidDataException">A newer version wrote the record.</exception>
    public static SpoolRecord Read(byte[] bytes)
    {
        using var reader = new BinaryReader(new MemoryStream(bytes));
        return reader.ReadByte() switch
        {
            1 => new Header(new ChainHead(reader.ReadString(), reader.ReadInt64(), reader.ReadString())),
            2 => new Appended(
                new PendingEvent(
                    reader.ReadInt64(),
                    reader.ReadString(),
                    new DateTimeOffset(reader.ReadInt64(), TimeSpan.Zero),
                    reader.ReadString(),
                    reader.ReadBytes(reader.ReadInt32())
                )
            ),
            3 => new Confirmed(reader.ReadInt64(), reader.ReadInt32(), reader.ReadInt64()),
            4 => new Scanned(
                Enumerable
                    .Range(0, reader.ReadInt32())
                    .ToImmutableDictionary(_ => reader.ReadInt32(), _ => reader.ReadInt64())
            ),
            var kind => throw new InvalidDataException(
                $"the spool contains a record of type {kind}, which this version does not support"
            ),
        };
    }

    private void Write(BinaryWriter writer)
    {
        switch (this)
        {
            case Header { Head: var head }:
                writer.Write((byte)1);
                writer.Write(head.Producer);
                writer.Write(head.Sequence);
                writer.Write(head.Chain);
                break;
            case Appended { Event: var pending }:
                writer.Write((byte)2);
                writer.Write(pending.Sequence);
                writer.Write(pending.Key);
                writer.Write(pending.Time.UtcTicks);
                writer.Write(pending.Chain);
                writer.Write(pending.Bytes.Length);
                writer.Write(pending.Bytes.Span);
                break;
            case Confirmed confirmed:
                writer.Write((byte)3);
                writer.Write(confirmed.Sequence);
                writer.Write(confirmed.Partition);
                writer.Write(confirmed.Offset);
                break;
            case Scanned { Positions: var positions }:
                writer.Write((byte)4);
                writer.Write(positions.Count);
                foreach (var (partition, offset) in positions)
                {
                    writer.Write(partition);
                    writer.Write(offset);
                }

                break;
        }
    }
}
