using System.Buffers;

namespace GitOpsKafka.Backup.Format;

/// <summary>
/// Collects the records of one partition for <see cref="PackWriter.AddAsync"/>, which empties it for reuse. It does not
/// allocate for a record. Not thread-safe.
/// </summary>
internal sealed class BlockBuilder(int targetLength = BlockBuilder.DefaultTargetLength)
{
    /// <summary>Slightly less than 1 MiB, so that a full block usually fits into a pooled buffer of 1 MiB.</summary>
    public const int DefaultTargetLength = 1000 * 1024;

    private readonly ArrayBufferWriter<byte> _records = new();
    private readonly ArrayBufferWriter<byte> _runs = new();
    private long _previousTimestamp;
    private long _runStart;
    private long _previousRunEnd;

    public int RecordCount { get; private set; }

    public bool IsEmpty => RecordCount == 0;

    /// <summary>Whether the block should be written. It still accepts records, and a record is never split.</summary>
    public bool IsFull => _records.WrittenCount >= targetLength;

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

    /// <summary>Appends a record. Offsets must ascend.</summary>
    /// <param name="headers">The headers in Kafka's encoding, starting with their count. Empty means none.</param>
    public void Append(
        long offset,
        long timestamp,
        bool isLogAppendTime,
        ReadOnlySpan<byte> key,
        bool isKeyNull,
        ReadOnlySpan<byte> value,
        bool isValueNull,
        ReadOnlySpan<byte> headers
    )
    {
        if (headers.IsEmpty)
            headers = "\0"u8;
        var length = ByteWriting.SizeOfNullable(key, isKeyNull) + ByteWriting.SizeOfNullable(value, isValueNull);
        BeginRecord(offset, timestamp, isLogAppendTime, length + headers.Length);
        _records.WriteNullable(key, isKeyNull);
        _records.WriteNullable(value, isValueNull);
        _records.WriteBytes(headers);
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
    }

    private void BeginRecord(long offset, long timestamp, bool isLogAppendTime, int bodyLength)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(offset, IsEmpty ? 0 : EndOffset);
        if (IsEmpty)
        {
            FirstOffset = EndOffset = _runStart = _previousRunEnd = offset;
            MinTimestamp = MaxTimestamp = timestamp;
            _previousTimestamp = 0;
        }
        else if (offset > EndOffset)
        {
            EndRun();
            _runStart = offset;
        }

        _records.WriteUnsigned(IsEmpty ? offset : offset - EndOffset);
        // The difference wraps around, so any two timestamps can follow each other.
        _records.WriteSigned(unchecked(timestamp - _previousTimestamp));
        _records.WriteUnsigned(isLogAppendTime ? 1 : 0);
        _records.WriteUnsigned(bodyLength);

        _previousTimestamp = timestamp;
        MinTimestamp = Math.Min(MinTimestamp, timestamp);
        MaxTimestamp = Math.Max(MaxTimestamp, timestamp);
        EndOffset = offset + 1;
        RecordCount++;
    }

    private void EndRun()
    {
        _runs.WriteUnsigned(_runStart - _previousRunEnd);
        _runs.WriteUnsigned(EndOffset - _runStart);
        _previousRunEnd = EndOffset;
    }
}
