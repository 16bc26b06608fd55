using System.Buffers;
using System.Security.Cryptography;

namespace GitOpsKafka.Backup.Format.Blocks;

/// <summary>Encodes the entries in the index of a pack and in the sections of a catalog.</summary>
internal static class BlockEntries
{
    public static void Write(ArrayBufferWriter<byte> writer, BlockEntry entry)
    {
        writer.WriteUnsigned(Encoding.UTF8.GetByteCount(entry.History.TopicId));
        Encoding.UTF8.GetBytes(entry.History.TopicId, writer);
        writer.WriteUnsigned(entry.History.Partition);
        writer.WriteUnsigned(entry.History.Generation);
        writer.WriteUnsigned(entry.Position);
        writer.WriteUnsigned(entry.Length);
        writer.WriteUnsigned(entry.RawLength);
        writer.WriteUnsigned(entry.RecordCount);
        writer.WriteUnsigned(entry.FirstOffset);
        writer.WriteUnsigned(entry.EndOffset - entry.FirstOffset);
        writer.WriteSigned(entry.MinTimestamp);
        writer.WriteSigned(entry.MaxTimestamp);
        writer.WriteBytes(entry.Hash.Span);
        writer.WriteUnsigned(entry.Runs.Encoded.Length);
        writer.WriteBytes(entry.Runs.Encoded.Span);
    }

    /// <summary>Reads an entry, which keeps a reference to the data.</summary>
    /// <param name="reader">A reader of <paramref name="data"/>.</param>
    /// <param name="previous">The entry before this one, whose topic ID is shared if it is the same.</param>
    /// <exception cref="InvalidDataException">The entry is malformed.</exception>
    public static BlockEntry Read(ref ByteReader reader, byte[] data, string packKey, BlockEntry? previous)
    {
        var encodedId = reader.ReadBytes(reader.ReadLength());
        var topicId =
            previous is not null && Ascii.Equals(encodedId, previous.History.TopicId)
                ? previous.History.TopicId
                : Encoding.UTF8.GetString(encodedId);
        var history = new HistoryKey(topicId, reader.ReadLength(), reader.ReadUnsigned());
        var position = reader.ReadUnsigned();
        var length = reader.ReadLength();
        var rawLength = reader.ReadLength();
        var recordCount = reader.ReadLength();
        var firstOffset = reader.ReadUnsigned();
        var endOffset = firstOffset + reader.ReadUnsigned();
        var minTimestamp = reader.ReadSigned();
        var maxTimestamp = reader.ReadSigned();
        var hash = ReadMemory(ref reader, data, SHA256.HashSizeInBytes);
        var runsLength = reader.ReadLength();
        return new BlockEntry
        {
            History = history,
            PackKey = packKey,
            Position = position,
            Length = length,
            RawLength = rawLength,
            RecordCount = recordCount,
            FirstOffset = firstOffset,
            EndOffset = endOffset,
            MinTimestamp = minTimestamp,
            MaxTimestamp = maxTimestamp,
            Hash = hash,
            Runs = new OffsetRuns(firstOffset, ReadMemory(ref reader, data, runsLength)),
        };
    }

    private static ReadOnlyMemory<byte> ReadMemory(ref ByteReader reader, byte[] data, int length)
    {
        var start = reader.Position;
        reader.ReadBytes(length);
        return data.AsMemory(start, length);
    }
}
