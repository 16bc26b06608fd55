using System.Buffers;
using GitOpsKafka.Backup.Kafka.Codecs;
using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Format.Blocks;

/// <summary>
/// Collects the records of one partition for <see cref="PackWriter.AddAsync"/>, which empties it for reuse. It does not
/// allocate for a record. Not thread-safe.
/// </summary>
internal sealed class BlockBuilder(int targetLength = BlockBuilder.DefaultTargetLength)
{
    /// <summary>Slightly less than 1 MiB, so that a full block usually fits into a pooled buffer of 1 MiB.</summary>
    public const int DefaultTargetLength = 1000 * 1024;

    /// <summary>Smaller batches have so much in common that compressing their block still saves space.</summary>
    private const int MinDenseBatchLength = 4096;

    private readonly ArrayBufferWriter<byte> _records = new();
    private readonly ArrayBufferWriter<byte> _runs = new();
    private long _previousTimestamp;
    private long _runStart;
    private long _previousRunEnd;
    private int _denseBytes;

    public int RecordCount { get; private set; }

    public bool IsEmpty => RecordCount == 0;

    /// <summary>Whether the block should be written. It still accepts records, and a record is never split.</summary>
    public bool IsFull => _records.WrittenCount >= targetLength;

    /// <summary>Whether producers have compressed at least nine tenths of the block in large batches.</summary>
    public bool IsAlreadyCompressed => _denseBytes >= _records.WrittenCount * 0.9;

    public long FirstOffset { get; private set; }

    /// <summary>The offset of the last record plus one.</summary>
    public long EndOffset { get; private set; }

    public long MinTimestamp { get; private set; }

    public long MaxTimestamp { get; private set; }

    public ReadOnlySpan<byte> Records => _records.WrittenSpan;

    /// <summary>Appends a record. Offsets must ascend.</summary>
    /// <param name="body">The key, the value and the headers, exactly as in a record of Kafka's format 2.</param>
    public void Append(long offset, long timestamp, bool isLogAppendTime, ReadOnlySpan<byte> body)
    {
        BeginRecord(offset, timestamp, isLogAppendTime, body.Length);
        _records.WriteBytes(body);
    }

    /// <summary>Appends records until the block is full or the cursor ends.</summary>
    /// <param name="keepsBatches">Whether compressed batches are stored as they are.</param>
    /// <returns>Whether the block has records.</returns>
    public bool Fill(RecordCursor cursor, bool keepsBatches)
    {
        while (!IsFull)
        {
            if (cursor.MoveNextInBatch())
                Append(cursor.Offset, cursor.Timestamp, cursor.IsLogAppendTime, cursor.Body);
            else if (!cursor.MoveNextBatch())
                break;
            else if (keepsBatches && BatchCodecs.IsKnownCompression(cursor.Batch.Codec))
                AppendBatch(cursor);
        }

        return !IsEmpty;
    }

    /// <summary>Ends the block and returns its runs, which are valid until <see cref="Clear"/>.</summary>
    public OffsetRuns Finish()
    {
        EndRun();
        return new OffsetRuns(FirstOffset, _runs.WrittenMemory);
    }

    public void Clear()
    {
        _records.ResetWrittenCount();
        _runs.ResetWrittenCount();
        RecordCount = 0;
        _previousTimestamp = 0;
        _denseBytes = 0;
    }

    /// <summary>
    /// Appends the batch before which a cursor stands, as Kafka stores it, and moves the cursor past its records. It
    /// decompresses the batch only if the header does not determine the offsets of those records.
    /// </summary>
    private void AppendBatch(RecordCursor cursor)
    {
        var batch = cursor.Batch;
        long firstOffset;
        if (cursor.IsBatchWhole)
        {
            firstOffset = batch.BaseOffset;
            // After compaction, the base timestamp can be the time at which the batch's tombstones expire.
            var timestamp = batch.IsLogAppendTime
                ? batch.MaxTimestamp
                : Math.Min(batch.BaseTimestamp, batch.MaxTimestamp);
            BeginItem(firstOffset, timestamp, ItemAttributes.Batch, cursor.BatchBytes.Count);
            AddToIndex(firstOffset, batch.RecordCount, timestamp, batch.MaxTimestamp);
            cursor.SkipBatch();
        }
        else
        {
            if (!cursor.MoveNextInBatch())
                return;
            firstOffset = cursor.Offset;
            BeginItem(firstOffset, cursor.Timestamp, ItemAttributes.Batch, cursor.BatchBytes.Count);
            do
            {
                AddToIndex(cursor.Offset, count: 1, cursor.Timestamp, cursor.Timestamp);
            } while (cursor.MoveNextInBatch());
        }

        _records.WriteBytes(cursor.BatchBytes);
        _records.WriteUnsigned(EndOffset - firstOffset);
        if (batch.TotalLength >= MinDenseBatchLength)
            _denseBytes += batch.TotalLength;
    }

    private void BeginRecord(long offset, long timestamp, bool isLogAppendTime, int bodyLength)
    {
        BeginItem(offset, timestamp, isLogAppendTime ? ItemAttributes.LogAppendTime : ItemAttributes.None, bodyLength);
        AddToIndex(offset, count: 1, timestamp, timestamp);
    }

    private void BeginItem(long offset, long timestamp, ItemAttributes attributes, int length)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(offset, IsEmpty ? 0 : EndOffset);
        _records.WriteUnsigned(IsEmpty ? offset : offset - EndOffset);
        // The difference wraps around, so any two timestamps can follow each other.
        _records.WriteSigned(unchecked(timestamp - _previousTimestamp));
        _records.WriteUnsigned((long)attributes);
        _records.WriteUnsigned(length);
        _previousTimestamp = timestamp;
    }

    /// <summary>Adds records with consecutive offsets to the values of the block's index entry.</summary>
    private void AddToIndex(long offset, int count, long minTimestamp, long maxTimestamp)
    {
        if (IsEmpty)
        {
            FirstOffset = EndOffset = _runStart = _previousRunEnd = offset;
            MinTimestamp = MaxTimestamp = minTimestamp;
        }
        else if (offset > EndOffset)
        {
            EndRun();
            _runStart = offset;
        }

        MinTimestamp = Math.Min(MinTimestamp, minTimestamp);
        MaxTimestamp = Math.Max(MaxTimestamp, maxTimestamp);
        EndOffset = offset + count;
        RecordCount += count;
    }

    private void EndRun()
    {
        _runs.WriteUnsigned(_runStart - _previousRunEnd);
        _runs.WriteUnsigned(EndOffset - _runStart);
        _previousRunEnd = EndOffset;
    }
}
