using System.Buffers;
using System.Buffers.Binary;

namespace GitOpsKafka.Clients.Kafka.Records;

/// <summary>
/// Encodes records as one batch, in a pooled buffer. Not thread-safe. Source:
/// https://kafka.apache.org/documentation/#recordbatch.
/// </summary>
/// <param name="firstOrdinal">The number of restored records that precede the batch in its partition.</param>
/// <param name="maxBytes">The size limit. The first record may exceed it.</param>
/// <param name="expectedBytes">The initial size of the buffer.</param>
internal sealed class RecordBatch(PartitionId partition, long firstOrdinal, int maxBytes, int expectedBytes)
    : IDisposable
{
    private const byte Magic = 2;
    private const int LengthPrefixBytes = 12;
    private const int ChecksumPosition = 17;
    private const int AttributesPosition = 21;

    private byte[] _buffer = ArrayPool<byte>.Shared.Rent(Math.Max(expectedBytes, RecordBatchHeader.Length));
    private int _length = RecordBatchHeader.Length;
    private long _firstTimestamp;
    private long _maxTimestamp = -1;
    private int _codec;

    public PartitionId Partition => partition;

    public long FirstOrdinal => firstOrdinal;

    public int Count { get; private set; }

    /// <summary>The encoded batch. Its header is valid after <see cref="Seal"/>.</summary>
    public ReadOnlySpan<byte> Bytes => _buffer.AsSpan(0, _length);

    /// <summary>The records, without the header.</summary>
    public ReadOnlySpan<byte> Body => Bytes[RecordBatchHeader.Length..];

    /// <summary>Creates a batch with the unchanged records of a batch that a broker has stored.</summary>
    /// <param name="header">A batch with a record for each of its offsets, and with its producer's timestamps.</param>
    /// <param name="bytes">That batch, including its header.</param>
    public static RecordBatch CopyOf(
        PartitionId partition,
        long firstOrdinal,
        in RecordBatchHeader header,
        ReadOnlySpan<byte> bytes
    )
    {
        var batch = new RecordBatch(partition, firstOrdinal, bytes.Length, bytes.Length)
        {
            Count = header.RecordCount,
            _firstTimestamp = header.BaseTimestamp,
            _maxTimestamp = header.MaxTimestamp,
        };
        batch.ReplaceBody(header.Codec, bytes[RecordBatchHeader.Length..]);
        return batch;
    }

    /// <summary>Replaces the records with their compressed form. Append no record afterward.</summary>
    public void ReplaceBody(int codec, ReadOnlySpan<byte> compressed)
    {
        // A queued batch must not keep the much larger buffer of its uncompressed records.
        ArrayPool<byte>.Shared.Return(_buffer);
        _length = RecordBatchHeader.Length + compressed.Length;
        _buffer = ArrayPool<byte>.Shared.Rent(_length);
        compressed.CopyTo(_buffer.AsSpan(RecordBatchHeader.Length));
        _codec = codec;
    }

    /// <summary>Appends a record, unless the batch would exceed its size limit.</summary>
    public bool TryAppend(in RecordContent record)
    {
        if (Count == 0)
            _firstTimestamp = record.Timestamp;
        var timestampDelta = record.Timestamp - _firstTimestamp;
        var bodyLength =
            1
            + WireWriter.VarintLength(timestampDelta)
            + WireWriter.VarintLength(Count)
            + WireWriter.VarintLength(record.KeyLength)
            + record.Key.Length
            + WireWriter.VarintLength(record.ValueLength)
            + record.Value.Length
            + record.Headers.Length;
        var newLength = _length + WireWriter.VarintLength(bodyLength) + bodyLength;
        if (Count > 0 && newLength > maxBytes)
            return false;
        if (newLength > _buffer.Length)
            Grow(newLength);

        var writer = new WireWriter(_buffer.AsSpan(_length));
        writer.Varint(bodyLength);
        writer.Byte(0); // attributes
        writer.Varint(timestampDelta);
        writer.Varint(Count);
        writer.Varint(record.KeyLength);
        writer.Bytes(record.Key);
        writer.Varint(record.ValueLength);
        writer.Bytes(record.Value);
        writer.Bytes(record.Headers);
        _length = newLength;
        _maxTimestamp = Math.Max(_maxTimestamp, record.Timestamp);
        Count++;
        return true;
    }

    /// <summary>
    /// Writes the header. The sequence number follows from the position in the partition, so the broker recognizes a
    /// batch that an earlier process already wrote.
    /// </summary>
    public void Seal(ProducerIdentity producer)
    {
        var header = new WireWriter(_buffer);
        header.Int64(0); // base offset, which the broker assigns
        header.Int32(_length - LengthPrefixBytes);
        header.Int32(-1); // leader epoch, which the broker assigns
        header.Byte(Magic);
        header.Int32(0); // checksum
        header.Int16((short)_codec); // attributes: the codec, CreateTime, not transactional
        header.Int32(Count - 1);
        header.Int64(_firstTimestamp);
        header.Int64(_maxTimestamp);
        header.Int64(producer.Id);
        header.Int16(producer.Epoch);
        header.Int32(producer == ProducerIdentity.None ? -1 : ProducerIdentity.SequenceOf(firstOrdinal));
        header.Int32(Count);
        var checksum = RecordBatchHeader.Crc32C(Bytes[AttributesPosition..]);
        BinaryPrimitives.WriteUInt32BigEndian(_buffer.AsSpan(ChecksumPosition), checksum);
    }

    public void Dispose()
    {
        if (_buffer.Length > 0)
            ArrayPool<byte>.Shared.Return(_buffer);
        _buffer = [];
    }

    private void Grow(int length)
    {
        var larger = ArrayPool<byte>.Shared.Rent(length);
        Bytes.CopyTo(larger);
        ArrayPool<byte>.Shared.Return(_buffer);
        _buffer = larger;
    }
}
