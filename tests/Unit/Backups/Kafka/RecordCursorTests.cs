using System.Buffers.Binary;
using GitOpsKafka.Backup.Kafka.Codecs;
using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Tests.Unit.Backups.Kafka;

public sealed class RecordCursorTests : IDisposable
{
    private const short Transactional = 0x10;
    private const short Control = 0x30;

    private readonly RecordCursor _cursor = new(new BatchDecompressor());

    public void Dispose() => _cursor.Dispose();

    [Fact]
    public void Checksum_matches_the_standard_check_value() =>
        Assert.Equal(0xe3069283, RecordBatchHeader.Crc32C("123456789"u8));

    [Fact]
    public void Nulls_header_bytes_and_unusual_timestamps_are_unchanged()
    {
        // Two headers: the key FF 00 with a null value, and the same key with an empty value.
        byte[] headers = [4, 4, 0xff, 0, 1, 4, 0xff, 0, 0];
        const long ThirtyDays = 30L * 24 * 3_600_000;
        var batch = Batch(
            0,
            2,
            [Record(0, null, [], headers), Record(1, [], null, time: -1), Record(2, time: ThirtyDays)]
        );
        _cursor.Reset(batch, [], 0, 3);

        Assert.True(_cursor.MoveNext());
        Assert.Equal((true, false, 0L), (_cursor.IsKeyNull, _cursor.IsValueNull, _cursor.Timestamp));
        Assert.Equal(headers, _cursor.Headers.ToArray());
        Assert.True(_cursor.MoveNext());
        Assert.Equal((false, true, -1L), (_cursor.IsKeyNull, _cursor.IsValueNull, _cursor.Timestamp));
        Assert.True(_cursor.MoveNext());
        Assert.Equal(ThirtyDays, _cursor.Timestamp);
    }

    [Fact]
    public void Aborted_records_and_markers_are_skipped_and_the_position_passes_them()
    {
        byte[] batches =
        [
            .. Batch(0, 0, [Record(0)], Transactional, producer: 7),
            .. Batch(1, 0, [Record(0)], Transactional, producer: 8),
            .. Batch(2, 0, [Record(0, key: [0, 0, 0, 0])], Control, producer: 7),
            .. Batch(3, 0, [Record(0)], Transactional, producer: 7),
            .. Batch(4, 0, [Record(0, key: [0, 0, 0, 1])], Control, producer: 7),
        ];
        _cursor.Reset(batches, [(FirstOffset: 0, ProducerId: 7)], 0, 5);

        Assert.Equal([1, 3], ReadOffsets());
        Assert.Equal((5L, false), (_cursor.Position, _cursor.HasCompactedOffsets));
    }

    [Fact]
    public void Position_passes_the_compacted_tail_of_a_batch()
    {
        _cursor.Reset(Batch(10, 9, [Record(2)]), [], 13, 20);

        Assert.Empty(ReadOffsets());
        Assert.Equal((20L, 5, true), (_cursor.Position, _cursor.LastEpoch, _cursor.HasCompactedOffsets));
    }

    [Fact]
    public void Batch_after_the_end_completes_the_range_without_an_epoch()
    {
        _cursor.Reset((byte[])[.. Batch(0, 0, [Record(0)]), .. Batch(30, 0, [Record(0)])], [], 0, 20);

        Assert.Equal([0], ReadOffsets());
        Assert.Equal((20L, PartitionRead.UnknownEpoch), (_cursor.Position, _cursor.LastEpoch));
    }

    [Fact]
    public void Only_the_requested_part_of_a_batch_is_returned()
    {
        _cursor.Reset(Batch(0, 3, [Record(0), Record(1), Record(2), Record(3)]), [], 1, 3);

        Assert.Equal([1, 2], ReadOffsets());
        Assert.Equal(3, _cursor.Position);
    }

    [Fact]
    public void Batch_that_is_cut_off_is_left_for_the_next_fetch()
    {
        _cursor.Reset((byte[])[.. Batch(0, 0, [Record(0)]), .. Batch(1, 0, [Record(0)])[..^1]], [], 0, 2);

        Assert.Equal([0], ReadOffsets());
        Assert.Equal(1, _cursor.Position);
        Assert.Null(_cursor.Failure);
    }

    [Theory]
    [InlineData(62, "its checksum does not match")]
    [InlineData(16, "it has message format 1")]
    public void Unreadable_batch_ends_the_read_before_it(int position, string problem)
    {
        var second = Batch(1, 0, [Record(0)]);
        second[position] ^= 3;
        _cursor.Reset((byte[])[.. Batch(0, 0, [Record(0)]), .. second], [], 0, 2);

        Assert.Equal([0], ReadOffsets());
        Assert.Equal(1, _cursor.Position);
        Assert.Contains($"offset 1 is unreadable: {problem}", _cursor.Failure, StringComparison.Ordinal);
    }

    private List<long> ReadOffsets()
    {
        var offsets = new List<long>();
        while (_cursor.MoveNext())
            offsets.Add(_cursor.Offset);
        return offsets;
    }

    private static byte[] Batch(long offset, int lastDelta, byte[][] records, short attributes = 0, long producer = -1)
    {
        byte[] batch = [.. new byte[RecordBatchHeader.Length], .. records.SelectMany(record => record)];
        BinaryPrimitives.WriteInt64BigEndian(batch, offset);
        BinaryPrimitives.WriteInt32BigEndian(batch.AsSpan(8), batch.Length - 12);
        BinaryPrimitives.WriteInt32BigEndian(batch.AsSpan(12), 5);
        batch[16] = 2;
        BinaryPrimitives.WriteInt16BigEndian(batch.AsSpan(21), attributes);
        BinaryPrimitives.WriteInt32BigEndian(batch.AsSpan(23), lastDelta);
        BinaryPrimitives.WriteInt64BigEndian(batch.AsSpan(43), producer);
        BinaryPrimitives.WriteInt32BigEndian(batch.AsSpan(57), records.Length);
        BinaryPrimitives.WriteUInt32BigEndian(batch.AsSpan(17), RecordBatchHeader.Crc32C(batch.AsSpan(21)));
        return batch;
    }

    private static byte[] Record(
        int delta,
        byte[]? key = null,
        byte[]? value = null,
        byte[]? headers = null,
        long time = 0
    ) =>
        WithLength([
            0,
            .. VarLong(time),
            .. VarLong(delta),
            .. WithLength(key),
            .. WithLength(value),
            .. headers ?? [0],
        ]);

    private static byte[] WithLength(byte[]? bytes) => [.. VarLong(bytes?.Length ?? -1), .. bytes ?? []];

    private static List<byte> VarLong(long value)
    {
        var bytes = new List<byte>();
        var rest = (ulong)((value << 1) ^ (value >> 63));
        for (; rest >= 0x80; rest >>= 7)
            bytes.Add((byte)(rest | 0x80));
        bytes.Add((byte)rest);
        return bytes;
    }
}
