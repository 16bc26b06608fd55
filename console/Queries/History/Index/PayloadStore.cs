using System.Buffers;
using System.Buffers.Binary;
using System.IO.Compression;
using System.Runtime.InteropServices;

namespace GitOpsKafka.Queries.History.Index;

/// <summary>The place of one record in a <see cref="PayloadStore"/>.</summary>
/// <param name="Offset">The position within the uncompressed block.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct PayloadAddress(int Block, int Offset);

/// <summary>The value of a record, and its place in the event topic.</summary>
internal readonly record struct Payload(int Partition, long Offset, byte[] Bytes);

/// <summary>
/// Keeps records and their index entries in a database, compressed in blocks. The last block is only in memory, so a
/// restart reads its records from Kafka again. Not thread-safe.
/// </summary>
internal sealed class PayloadStore(AuditIndexLimits limits, string? topicId) : IDisposable
{
    // A page reads up to 200 blocks, so they are small.
    private const int BlockBytes = 32 * 1024;
    private const int HeaderBytes = 16;

    private readonly BlockDatabase _database = new(limits, topicId);
    private readonly Queue<int> _blockSizes = [];
    private readonly ArrayBufferWriter<byte> _openBlock = new(2 * BlockBytes);

    // Truncated text can end with half of a surrogate pair, which the default encoding of the writer rejects.
    private readonly BinaryWriter _openEntries = new(new MemoryStream(), Encoding.UTF8);
    private int _openNumber;
    private long _newestTicks;
    private int _cachedBlock = -1;
    private byte[] _cache = [];

    /// <summary>The size of the compressed blocks that have not been dropped.</summary>
    public long Bytes { get; private set; }

    /// <summary>Passes the entries that an earlier process stored to the action, in their original order.</summary>
    /// <returns>The time of the newest event that the earlier process dropped; null if it dropped none.</returns>
    public DateTimeOffset? Restore(Action<IndexEntry, PayloadAddress> add)
    {
        DateTimeOffset? droppedUntil = null;
        byte[] buffer = [];
        foreach (var (number, entries, bytes) in _database.ReadAll())
        {
            var length = Decompress(entries, ref buffer);
            using var reader = new BinaryReader(new MemoryStream(buffer, 0, length));
            _newestTicks = reader.ReadInt64();
            if (_blockSizes.Count == 0 && number > 0)
                droppedUntil = new DateTimeOffset(_newestTicks, TimeSpan.Zero);
            while (reader.BaseStream.Position < length)
            {
                var entry = IndexEntry.Read(reader);
                _newestTicks = Math.Max(_newestTicks, entry.Facts.Time.UtcTicks);
                add(entry, new PayloadAddress(number, reader.ReadInt32()));
            }

            CountBlock(number, bytes);
        }

        return droppedUntil;
    }

    /// <exception cref="IOException">The file cannot be written. The store is unchanged.</exception>
    public PayloadAddress Append(IndexEntry entry, ReadOnlySpan<byte> bytes)
    {
        if (_openBlock.WrittenCount >= BlockBytes)
            WriteOpenBlock();
        var address = new PayloadAddress(_openNumber, _openBlock.WrittenCount);
        // Any block can become the first one, so each starts with the newest time of all blocks before it.
        if (address.Offset == 0)
            _openEntries.Write(_newestTicks);
        _newestTicks = Math.Max(_newestTicks, entry.Facts.Time.UtcTicks);
        entry.Write(_openEntries);
        _openEntries.Write(address.Offset);
        var header = _openBlock.GetSpan(HeaderBytes);
        BinaryPrimitives.WriteInt32LittleEndian(header, bytes.Length);
        BinaryPrimitives.WriteInt32LittleEndian(header[4..], entry.Partition);
        BinaryPrimitives.WriteInt64LittleEndian(header[8..], entry.Offset);
        _openBlock.Advance(HeaderBytes);
        _openBlock.Write(bytes);
        return address;
    }

    public Payload Read(PayloadAddress address)
    {
        var block = address.Block == _openNumber ? _openBlock.WrittenSpan : ReadBlock(address.Block);
        var record = block[address.Offset..];
        return new Payload(
            BinaryPrimitives.ReadInt32LittleEndian(record[4..]),
            BinaryPrimitives.ReadInt64LittleEndian(record[8..]),
            record.Slice(HeaderBytes, BinaryPrimitives.ReadInt32LittleEndian(record)).ToArray()
        );
    }

    /// <summary>Drops the blocks before the given one. Later blocks reuse their space.</summary>
    public void DropBefore(int block)
    {
        _database.DeleteBefore(block);
        while (_openNumber - _blockSizes.Count < block)
            Bytes -= _blockSizes.Dequeue();
    }

    public void Dispose()
    {
        _database.Dispose();
        _openEntries.Dispose();
    }

    /// <returns>The uncompressed length, followed by the compressed bytes.</returns>
    private static byte[] Compress(ReadOnlySpan<byte> bytes)
    {
        using var buffer = MemoryPool<byte>.Shared.Rent(BrotliEncoder.GetMaxCompressedLength(bytes.Length));
        if (!BrotliEncoder.TryCompress(bytes, buffer.Memory.Span, out var length, quality: 1, window: 18))
            throw new InvalidOperationException("a block does not fit into its maximum compressed size");
        return [.. BitConverter.GetBytes(bytes.Length), .. buffer.Memory.Span[..length]];
    }

    /// <returns>The number of bytes in the buffer, which grows as needed.</returns>
    private static int Decompress(byte[]? block, ref byte[] buffer)
    {
        if (block is not null && BitConverter.ToInt32(block) > buffer.Length)
            buffer = new byte[Math.Max(BitConverter.ToInt32(block), 2 * BlockBytes)];
        if (block is null || !BrotliDecoder.TryDecompress(block.AsSpan(sizeof(int)), buffer, out var length))
            throw new IOException("the scratch file of the audit index is damaged");
        return length;
    }

    private void WriteOpenBlock()
    {
        var stream = (MemoryStream)_openEntries.BaseStream;
        var entries = Compress(stream.GetBuffer().AsSpan(0, (int)stream.Length));
        var payloads = Compress(_openBlock.WrittenSpan);
        _database.Insert(_openNumber, entries, payloads);
        CountBlock(_openNumber, entries.Length + payloads.Length);
        _openBlock.ResetWrittenCount();
        stream.SetLength(0);
    }

    private void CountBlock(int number, int bytes)
    {
        _blockSizes.Enqueue(bytes);
        Bytes += bytes;
        _openNumber = number + 1;
    }

    private ReadOnlySpan<byte> ReadBlock(int number)
    {
        if (number == _cachedBlock)
            return _cache;
        _cachedBlock = -1;
        Decompress(_database.ReadPayloads(number), ref _cache);
        _cachedBlock = number;
        return _cache;
    }
}
