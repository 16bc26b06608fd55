using System.Buffers.Binary;

namespace GitOpsKafka.Cli.Run.Broker;

/// <summary>
/// The record batches and the committed offsets of one partition, in memory or in a file. It reads only the headers of
/// the batches. Not thread-safe. Source: https://kafka.apache.org/documentation/#recordbatch.
/// </summary>
/// <param name="retentionBytes">Bounds the memory of a partition without a file. A file keeps every batch.</param>
internal sealed class BrokerPartition(int retentionBytes = 32 << 20) : IDisposable
{
    public const int HeaderBytes = 61;

    /// <summary>The number of batches that an idempotent producer can have in flight, and can repeat.</summary>
    private const int MaxInFlight = 5;

    private readonly List<Batch> _batches = [];
    private readonly Dictionary<long, List<Receipt>> _receiptsByProducer = [];
    private Dictionary<string, long> _committed = new(StringComparer.Ordinal);
    private PartitionFile? _file;
    private int _bytes;

    /// <summary>Where a group without a committed offset starts; -1 leaves that to the client.</summary>
    private long _defaultOffset = -1;

    public long Start => _batches is [var first, ..] ? first.Start : 0;

    public long End => _batches is [.., var last] ? last.End : 0;

    /// <summary>Loads the files of a new partition, and stores all further batches and offsets in them.</summary>
    /// <param name="path">The path of the files, without an extension.</param>
    /// <exception cref="IOException">Another process has opened the files, or they are damaged.</exception>
    public void Open(string path)
    {
        _file = new PartitionFile(path);
        foreach (var (position, bytes) in _file.Load())
            _batches.Add(Batch.Of(End, bytes) with { Position = position });
        _committed = _file.ReadOffsets();
        // A batch that a consumer has read was complete.
        if (_committed.Values.Any(offset => offset > End))
            throw _file.Damaged();
        _file.SetTailAside();
        // A worker that has lost its offsets must not apply the requests of all earlier runs again.
        if (End > 0)
            _defaultOffset = End;
    }

    /// <returns>The offset of the first record.</returns>
    public long Append(byte[] bytes)
    {
        if (bytes.Length < HeaderBytes)
            throw new IOException("truncated batch");
        var batch = Batch.Of(End, bytes);
        var receipt = Receipt.Of(batch.Start, bytes);
        var receipts = ReceiptsOf(BinaryPrimitives.ReadInt64BigEndian(bytes.AsSpan(43)));
        if (receipts.Find(receipt.IsRetryOf) is { } stored)
            return stored.Start;

        // The checksum does not cover the offset.
        BinaryPrimitives.WriteInt64BigEndian(bytes, batch.Start);
        if (_file is null)
            KeepInMemory(batch with { Bytes = bytes });
        else
            _batches.Add(batch with { Position = _file.Append(bytes) });

        // Only a stored batch gets a receipt, so that a retry after a failed write is stored.
        receipts.Add(receipt);
        if (receipts.Count > MaxInFlight)
            receipts.RemoveAt(0);
        return batch.Start;
    }

    /// <summary>Returns whole batches, from the batch that contains the offset until the limit is reached.</summary>
    /// <param name="mustProgress">Whether the first batch may exceed the limit.</param>
    public byte[] Read(long offset, int maxBytes, bool mustProgress)
    {
        var bytes = new List<byte>();
        foreach (var batch in _batches.Skip(_batches.FindLastIndex(earlier => earlier.End <= offset) + 1))
        {
            if (bytes.Count + batch.Length > maxBytes && (bytes.Count > 0 || !mustProgress))
                break;
            bytes.AddRange(batch.Bytes ?? _file!.Read(batch.Position, batch.Length));
        }

        return [.. bytes];
    }

    /// <param name="timestamp">Unix milliseconds, or -2 for the start, or -1 for the end.</param>
    /// <returns>The offset of the first batch that has a record at or after the time, or -1.</returns>
    public long FindOffset(long timestamp) =>
        timestamp switch
        {
            -2 => Start,
            -1 => End,
            _ => _batches.Find(batch => batch.MaxTimestamp >= timestamp)?.Start ?? -1,
        };

    /// <returns>The offset at which the group continues, or -1.</returns>
    public long CommittedOffset(string group) => _committed.GetValueOrDefault(group, _defaultOffset);

    public void Commit(string group, long offset)
    {
        _committed[group] = offset;
        _file?.WriteOffsets(_committed);
    }

    public void Dispose() => _file?.Dispose();

    /// <summary>The id is -1 for a producer without idempotence, whose receipts are not kept.</summary>
    private List<Receipt> ReceiptsOf(long producerId)
    {
        if (producerId < 0)
            return [];
        if (!_receiptsByProducer.TryGetValue(producerId, out var receipts))
            _receiptsByProducer[producerId] = receipts = [];
        return receipts;
    }

    private void KeepInMemory(Batch batch)
    {
        _batches.Add(batch);
        _bytes += batch.Length;
        while (_bytes > retentionBytes && _batches.Count > 1)
        {
            _bytes -= _batches[0].Length;
            _batches.RemoveAt(0);
        }
    }

    private sealed record Receipt(short Epoch, int Sequence, long Start)
    {
        public static Receipt Of(long start, ReadOnlySpan<byte> batch) =>
            new(
                BinaryPrimitives.ReadInt16BigEndian(batch[51..]),
                BinaryPrimitives.ReadInt32BigEndian(batch[53..]),
                start
            );

        public bool IsRetryOf(Receipt other) => other.Epoch == Epoch && other.Sequence == Sequence;
    }

    private sealed record Batch(long Start, long End, long MaxTimestamp, int Length)
    {
        /// <summary>Null if the batch is at <see cref="Position"/> in the file.</summary>
        public byte[]? Bytes { get; init; }

        public long Position { get; init; }

        public static Batch Of(long start, ReadOnlySpan<byte> bytes)
        {
            var lastOffsetDelta = BinaryPrimitives.ReadInt32BigEndian(bytes[23..]);
            return new(
                start,
                start + lastOffsetDelta + 1,
                BinaryPrimitives.ReadInt64BigEndian(bytes[35..]),
                bytes.Length
            );
        }
    }
}
