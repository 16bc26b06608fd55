using System.Buffers;
using System.Security.Cryptography;

namespace GitOpsKafka.Backup.Format.Packs;

/// <summary>Builds one pack in memory, and can then be reused for another. Not thread-safe.</summary>
/// <param name="targetLength">The size at which a pack is full.</param>
internal sealed class PackBuffer(int targetLength) : IDisposable
{
    private readonly ArrayBufferWriter<byte> _index = new();
    private readonly SortedSet<string> _topicIds = new(StringComparer.Ordinal);
    private byte[] _bytes = [];
    private int _length;
    private long _records;

    public string Key { get; private set; } = "";

    public ReadOnlyMemory<byte> Content => _bytes.AsMemory(0, _length);

    public void Begin(string key)
    {
        Key = key;
        _length = 0;
        _records = 0;
        _index.ResetWrittenCount();
        _topicIds.Clear();
    }

    /// <summary>Returns whether a block fits. An empty pack takes a block of any size.</summary>
    public bool HasRoomFor(BlockBuilder block) =>
        _length == 0
        || (long)_length + _index.WrittenCount + FrameCodec.MaxLength(block.Records.Length) <= targetLength;

    public void Add(FrameCodec codec, HistoryKey history, BlockBuilder block, bool compress)
    {
        var frame = Reserve(FrameCodec.MaxLength(block.Records.Length));
        frame = frame[..codec.Encode(Key, _length, block.Records, compress, frame)];
        var entry = new BlockEntry
        {
            History = history,
            PackKey = Key,
            Position = _length,
            Length = frame.Length,
            RawLength = block.Records.Length,
            RecordCount = block.RecordCount,
            FirstOffset = block.FirstOffset,
            EndOffset = block.EndOffset,
            MinTimestamp = block.MinTimestamp,
            MaxTimestamp = block.MaxTimestamp,
            Hash = SHA256.HashData(frame),
            Runs = block.Finish(),
        };
        BlockEntries.Write(_index, entry);
        _topicIds.Add(history.TopicId);
        _records += block.RecordCount;
        _length += frame.Length;
    }

    /// <summary>Appends the index and the footer.</summary>
    public PackReference Finish(FrameCodec codec)
    {
        var tail = Reserve(FrameCodec.MaxLength(_index.WrittenCount) + Footer.Length);
        var indexLength = codec.Encode(Key, _length, _index.WrittenSpan, compress: true, tail);
        Footer.Write(tail[indexLength..], indexLength, Footer.PackMagic);
        _length += indexLength + Footer.Length;
        return new PackReference
        {
            Key = Key,
            Size = _length,
            IndexLength = indexLength,
            IndexHash = Hashes.Hex(tail[..indexLength]),
            Records = _records,
            TopicIds = [.. _topicIds],
        };
    }

    public void Dispose()
    {
        Buffers.Pool.Return(_bytes);
        _bytes = [];
    }

    // A pack is either small or has the full size, so that the pool does not keep a buffer of each size in between.
    private Span<byte> Reserve(int length)
    {
        const int SmallLength = 1024 * 1024;
        var needed = _length + length;
        if (needed > _bytes.Length)
        {
            var larger = Buffers.Pool.Rent(needed <= SmallLength ? SmallLength : Math.Max(needed, targetLength));
            Content.CopyTo(larger);
            Buffers.Pool.Return(_bytes);
            _bytes = larger;
        }

        return _bytes.AsSpan(_length);
    }
}
