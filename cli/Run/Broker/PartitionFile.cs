using System.Buffers.Binary;
using GitOpsKafka.Clients.Kafka.Records;
using Microsoft.Win32.SafeHandles;

namespace GitOpsKafka.Cli.Run.Broker;

/// <summary>
/// Stores the record batches of one partition in <c>PATH.log</c>, in the format of a Kafka log segment, and its
/// committed offsets in <c>PATH.offsets</c>. Only one process can open it. Not thread-safe.
/// </summary>
/// <param name="path">The path of the files, without an extension.</param>
internal sealed class PartitionFile(string path) : IDisposable
{
    /// <summary>The base offset and the length of the remaining bytes.</summary>
    private const int PrefixBytes = 12;

    private const int ChecksumPosition = 17;

    private readonly SafeFileHandle _log = File.OpenHandle(
        $"{path}.log",
        FileMode.OpenOrCreate,
        FileAccess.ReadWrite,
        FileShare.None
    );

    /// <summary>The end of the last complete batch.</summary>
    private long _length;

    /// <summary>
    /// Reads all batches, up to one that a crash has left incomplete. Call it once, before any write.
    /// </summary>
    /// <exception cref="IOException">A batch is damaged, and is not the last one.</exception>
    public IEnumerable<(long Position, byte[] Bytes)> Load()
    {
        var size = RandomAccess.GetLength(_log);
        while (size - _length >= BrokerPartition.HeaderBytes)
        {
            var length =
                (long)PrefixBytes + BinaryPrimitives.ReadUInt32BigEndian(Read(_length + sizeof(long), sizeof(int)));
            // A file system can extend a file with zeros before it writes the data.
            if (length < BrokerPartition.HeaderBytes || _length + length > size)
                yield break;
            var bytes = Read(_length, (int)length);
            if (!HasValidChecksum(bytes))
            {
                if (_length + length < size)
                    throw Damaged();
                yield break;
            }

            yield return (_length, bytes);
            _length += length;
        }
    }

    /// <summary>
    /// Moves the bytes after the loaded batches to a file of their own. They were never acknowledged, so their events
    /// are still in the spool. They are kept because a damaged length looks the same.
    /// </summary>
    public void SetTailAside()
    {
        var size = RandomAccess.GetLength(_log);
        if (size == _length)
            return;
        using (var tail = new FileStream($"{path}.incomplete", FileMode.Append))
        {
            const int ChunkBytes = 1 << 20;
            for (var position = _length; position < size; position += ChunkBytes)
                tail.Write(Read(position, (int)Math.Min(ChunkBytes, size - position)));
            tail.Flush(flushToDisk: true);
        }

        RandomAccess.SetLength(_log, _length);
    }

    /// <summary>
    /// Returns after the batch is on disk, because the acknowledgement lets the spool drop its events.
    /// </summary>
    /// <returns>The position of the batch.</returns>
    public long Append(byte[] bytes)
    {
        var position = _length;
        RandomAccess.Write(_log, bytes, position);
        RandomAccess.FlushToDisk(_log);
        _length += bytes.Length;
        return position;
    }

    public byte[] Read(long position, int length)
    {
        var bytes = new byte[length];
        return RandomAccess.Read(_log, bytes, position) == length ? bytes : throw Damaged();
    }

    /// <returns>Empty if no group has committed an offset.</returns>
    /// <exception cref="IOException">The file is damaged.</exception>
    public Dictionary<string, long> ReadOffsets()
    {
        var file = $"{path}.offsets";
        try
        {
            return File.Exists(file)
                ? JsonSerializer.Deserialize<Dictionary<string, long>>(File.ReadAllBytes(file)) ?? []
                : [];
        }
        catch (JsonException failure)
        {
            throw new IOException($"{file} is damaged; delete it", failure);
        }
    }

    public void WriteOffsets(Dictionary<string, long> offsets)
    {
        var temporary = $"{path}.offsets.tmp";
        using (var stream = File.Create(temporary))
        {
            JsonSerializer.Serialize(stream, offsets);
            stream.Flush(flushToDisk: true);
        }

        File.Move(temporary, $"{path}.offsets", overwrite: true);
    }

    public IOException Damaged() =>
        new($"{path}.log is damaged after byte {_length}; restore it, or move the directory away to start a new log");

    public void Dispose() => _log.Dispose();

    private static bool HasValidChecksum(byte[] batch) =>
        RecordBatchHeader.Crc32C(batch.AsSpan(ChecksumPosition + sizeof(uint)))
        == BinaryPrimitives.ReadUInt32BigEndian(batch.AsSpan(ChecksumPosition));
}
