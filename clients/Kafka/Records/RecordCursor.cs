using System.Buffers.Binary;

namespace GitOpsKafka.Clients.Kafka.Records;

/// <summary>
/// Moves over the committed records of fetched batches without allocating. It skips transaction markers and aborted
/// records. The spans are valid until the next call of <see cref="MoveNext"/>. Not thread-safe. Source:
/// https://kafka.apache.org/documentation/#recordbatch.
/// </summary>
/// <param name="decompressor">The cursor disposes of it. Null makes compressed batches unreadable.</param>
internal sealed class RecordCursor(IBatchDecompressor? decompressor) : IDisposable
{
    private const short AbortMarker = 0;

    private readonly HashSet<long> _abortedProducers = [];
    private IReadOnlyList<(long FirstOffset, long ProducerId)> _aborted = [];
    private int _nextAborted;
    private ArraySegment<byte> _batches;
    private long _end;

    private RecordBatchHeader _batch;
    private bool _isInBatch;
    private bool _isCompressed;
    private ArraySegment<byte> _records;
    private int _remainingRecords;

    private ArraySegment<byte> _body;
    private ArraySegment<byte> _key;
    private ArraySegment<byte> _value;
    private ArraySegment<byte> _headers;

    /// <summary>The offset before which everything has been returned or skipped.</summary>
    public long Position { get; private set; }

    /// <summary>The leader epoch of the batch before <see cref="Position"/>, or -1 if there is no such batch.</summary>
    public int LastEpoch => LastBatch?.LeaderEpoch ?? PartitionRead.UnknownEpoch;

    /// <summary>The batch that has the offset before <see cref="Position"/>. Null if the cursor read none.</summary>
    public RecordBatchHeader? LastBatch { get; private set; }

    /// <summary>Whether compaction had removed a record before <see cref="Position"/>.</summary>
    public bool HasCompactedOffsets { get; private set; }

    /// <summary>Why the cursor ended at a batch that it cannot read. Null otherwise.</summary>
    public string? Failure { get; private set; }

    public long Offset { get; private set; }

    /// <summary>The timestamp in Unix milliseconds, or -1 if the record has none.</summary>
    public long Timestamp { get; private set; }

    /// <summary>The header of the record's batch.</summary>
    public RecordBatchHeader Batch => _batch;

    /// <summary>The current batch with its header, as the broker stores it.</summary>
    public ArraySegment<byte> BatchBytes { get; private set; }

    /// <summary>Whether each offset of the current batch has a record, and is within the requested range.</summary>
    public bool IsBatchWhole { get; private set; }

    /// <summary>The size of the batch's records without compression. It is valid from its first record on.</summary>
    public int UncompressedLength { get; private set; }

    public bool IsLogAppendTime => _batch.IsLogAppendTime;

    /// <summary>The key, the value and the headers with their lengths, as the batch has them.</summary>
    public ReadOnlySpan<byte> Body => _body;

    public bool IsKeyNull => _key.Array is null;

    public ReadOnlySpan<byte> Key => _key;

    public bool IsValueNull => _value.Array is null;

    public ReadOnlySpan<byte> Value => _value;

    /// <summary>
    /// The headers in Kafka's encoding: their number, then each key and value after its length. All numbers are zigzag
    /// varints, and a length of -1 is null.
    /// </summary>
    public ReadOnlySpan<byte> Headers => _headers;

    /// <summary>Starts before the first record at or after <paramref name="from"/>.</summary>
    /// <param name="aborted">The aborted transactions, sorted by first offset.</param>
    /// <param name="end">The offset after the last one to return.</param>
    public void Reset(
        ArraySegment<byte> batches,
        IReadOnlyList<(long FirstOffset, long ProducerId)> aborted,
        long from,
        long end
    )
    {
        _batches = batches;
        _aborted = aborted;
        _nextAborted = 0;
        _abortedProducers.Clear();
        _end = end;
        _isInBatch = false;
        _remainingRecords = 0;
        Position = from;
        LastBatch = null;
        HasCompactedOffsets = false;
        Failure = null;
    }

    /// <summary>Moves to the next record.</summary>
    /// <returns>False at the end offset, after the last whole batch, or after a <see cref="Failure"/>.</returns>
    public bool MoveNext()
    {
        while (!MoveNextInBatch())
        {
            if (!MoveNextBatch())
                return false;
        }

        return true;
    }

    /// <summary>Moves before the next batch that has committed records, without decompressing it.</summary>
    /// <inheritdoc cref="MoveNext"/>
    public bool MoveNextBatch()
    {
        try
        {
            return Failure is null && FindCommittedBatch();
        }
        catch (InvalidDataException failure)
        {
            Fail(failure);
            return false;
        }
    }

    /// <summary>Moves to the next record of the current batch.</summary>
    /// <returns>False at the end offset, at the end of the batch, or after a <see cref="Failure"/>.</returns>
    public bool MoveNextInBatch()
    {
        try
        {
            while (Failure is null && _remainingRecords > 0 && Position < _end)
            {
                ReadRecord();
                if (Offset < Position || Offset >= _end)
                    continue;
                Position = Offset + 1;
                LastBatch = _batch;
                return true;
            }
        }
        catch (InvalidDataException failure)
        {
            Fail(failure);
        }

        return false;
    }

    /// <summary>Moves past the remaining records of the current batch.</summary>
    public void SkipBatch()
    {
        _remainingRecords = 0;
        // Compaction keeps the last offset of a batch even if it removes that record.
        if (_isInBatch && Position < Math.Min(_batch.NextOffset, _end))
        {
            Position = Math.Min(_batch.NextOffset, _end);
            LastBatch = _batch;
        }
    }

    public void Dispose() => decompressor?.Dispose();

    private void Fail(InvalidDataException failure) =>
        Failure = $"the record batch at offset {Position} is unreadable: {failure.Message}";

    private bool FindCommittedBatch()
    {
        while (true)
        {
            SkipBatch();
            _isInBatch = Position < _end && RecordBatchHeader.TryRead(_batches, out _batch);
            if (!_isInBatch)
                return false;
            BatchBytes = _batches[.._batch.TotalLength];
            _batches = _batches[_batch.TotalLength..];
            if (_batch.BaseOffset > Position)
            {
                HasCompactedOffsets = true;
                Position = Math.Min(_batch.BaseOffset, _end);
                LastBatch = null;
            }

            if (Position == _end)
                continue;
            HasCompactedOffsets |= _batch.IsCompacted;
            IsBatchWhole = !_batch.IsCompacted && _batch.BaseOffset == Position && _batch.NextOffset <= _end;
            if (OpenBatch())
                return true;
        }
    }

    /// <returns>Whether the batch has committed records.</returns>
    private bool OpenBatch()
    {
        while (_nextAborted < _aborted.Count && _aborted[_nextAborted].FirstOffset < _batch.NextOffset)
            _abortedProducers.Add(_aborted[_nextAborted++].ProducerId);
        var isAborted = _batch.IsTransactional && _abortedProducers.Contains(_batch.ProducerId);
        if (_batch.RecordCount <= 0 || (isAborted && !_batch.IsControl))
            return false;

        _records = BatchBytes[RecordBatchHeader.Length..];
        _isCompressed = _batch.Codec != 0;
        UncompressedLength = _records.Count;
        _remainingRecords = _batch.RecordCount;
        if (!_batch.IsControl)
            return true;

        // The key of a marker has a version and a type.
        ReadRecord();
        _remainingRecords = 0;
        if (Key.Length >= 4 && BinaryPrimitives.ReadInt16BigEndian(Key[2..]) == AbortMarker)
            _abortedProducers.Remove(_batch.ProducerId);
        return false;
    }

    private void Decompress()
    {
        _records = decompressor?.Decompress(_batch.Codec, _records)
            ?? throw new InvalidDataException("it is compressed");
        _isCompressed = false;
        UncompressedLength = _records.Count;
    }

    private void ReadRecord()
    {
        if (_isCompressed)
            Decompress();
        _remainingRecords--;
        var record = ReadBytes(ref _records);
        if (record.Count == 0)
            throw Malformed();
        record = record[1..]; // attributes
        var timestampDelta = ReadVarLong(ref record);
        Timestamp = _batch.IsLogAppendTime ? _batch.MaxTimestamp : _batch.BaseTimestamp + timestampDelta;
        Offset = _batch.BaseOffset + ReadVarLong(ref record);
        _body = record;
        _key = ReadBytes(ref record);
        _value = ReadBytes(ref record);
        _headers = record;
    }

    /// <returns>A segment without an array if the bytes are null.</returns>
    private static ArraySegment<byte> ReadBytes(ref ArraySegment<byte> source)
    {
        var length = ReadVarLong(ref source);
        if (length < 0)
            return default;
        if (length > source.Count)
            throw Malformed();
        var bytes = source[..(int)length];
        source = source[(int)length..];
        return bytes;
    }

    private static long ReadVarLong(ref ArraySegment<byte> source)
    {
        ReadOnlySpan<byte> bytes = source;
        ulong value = 0;
        for (var index = 0; index < bytes.Length && index < 10; index++)
        {
            value |= (ulong)(bytes[index] & 0x7f) << (7 * index);
            if (bytes[index] < 0x80)
            {
                source = source[(index + 1)..];
                return (long)(value >> 1) ^ -(long)(value & 1);
            }
        }

        throw Malformed();
    }

    private static InvalidDataException Malformed() => new("a record is malformed");
}
