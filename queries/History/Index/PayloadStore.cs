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
/// Keeps records in scratch files, compressed in blocks. Only the current user can open the files, and they disappear
/// with the process. Not thread-safe.
/// </summary>
internal sealed class PayloadStore(AuditIndexLimits limits) : IDisposable
{
    // A page reads up to 200 blocks, so they are small.
    private const int BlockBytes = 32 * 1024;
    private const int HeaderBytes = 16;
    private const int FilesAtLimit = 16;

    private readonly List<Block> _blocks = [];
    private readonly List<FileStream> _files = [];
    private readonly ArrayBufferWriter<byte> _openBlock = new(2 * BlockBytes);
    private int _firstBlock;
    private long _fileLength;
    private int _cachedBlock = -1;
    private byte[] _cache = [];

    /// <summary>The size of the compressed blocks that have not been dropped.</summary>
    public long Bytes { get; private set; }

    private int OpenBlock => _firstBlock + _blocks.Count;

    /// <exception cref="IOException">The file cannot be written. The store is unchanged.</exception>
    public PayloadAddress Append(int partition, long offset, ReadOnlySpan<byte> bytes)
    {
        if (_openBlock.WrittenCount >= BlockBytes)
            WriteOpenBlock();
        var address = new PayloadAddress(OpenBlock, _openBlock.WrittenCount);
        var header = _openBlock.GetSpan(HeaderBytes);
        BinaryPrimitives.WriteInt32LittleEndian(header, bytes.Length);
        BinaryPrimitives.WriteInt32LittleEndian(header[4..], partition);
        BinaryPrimitives.WriteInt64LittleEndian(header[8..], offset);
        _openBlock.Advance(HeaderBytes);
        _openBlock.Write(bytes);
        return address;
    }

    public Payload Read(PayloadAddress address)
    {
        var block = address.Block == OpenBlock ? _openBlock.WrittenSpan : ReadBlock(address.Block);
        var record = block[address.Offset..];
        return new Payload(
            BinaryPrimitives.ReadInt32LittleEndian(record[4..]),
            BinaryPrimitives.ReadInt64LittleEndian(record[8..]),
            record.Slice(HeaderBytes, BinaryPrimitives.ReadInt32LittleEndian(record)).ToArray()
        );
    }

    /// <summary>Drops the blocks before the given one, and deletes the files that have no other block.</summary>
    public void DropBefore(int block)
    {
        var count = block - _firstBlock;
        Bytes -= _blocks.Take(count).Sum(dropped => (long)dropped.Length);
        _blocks.RemoveRange(0, count);
        _firstBlock = block;
        while (_files.Count > 1 && (_blocks.Count == 0 || _files[0] != _blocks[0].File))
        {
            _files[0].Dispose();
            _files.RemoveAt(0);
        }
    }

    public void Dispose()
    {
        foreach (var file in _files)
            file.Dispose();
    }

    private void WriteOpenBlock()
    {
        if (_files.Count == 0 || _fileLength >= limits.MaxScratchBytes / FilesAtLimit)
        {
            _files.Add(CreateFile());
            _fileLength = 0;
        }

        var buffer = ArrayPool<byte>.Shared.Rent(BrotliEncoder.GetMaxCompressedLength(_openBlock.WrittenCount));
        if (!BrotliEncoder.TryCompress(_openBlock.WrittenSpan, buffer, out var length, quality: 1, window: 18))
            throw new InvalidOperationException("a block does not fit into its maximum compressed size");
        RandomAccess.Write(_files[^1].SafeFileHandle, buffer.AsSpan(0, length), _fileLength);
        ArrayPool<byte>.Shared.Return(buffer);
        _blocks.Add(new Block(_files[^1], _fileLength, length, _openBlock.WrittenCount));
        _fileLength += length;
        Bytes += length;
        _openBlock.ResetWrittenCount();
    }

    private ReadOnlySpan<byte> ReadBlock(int number)
    {
        if (number == _cachedBlock)
            return _cache;
        var block = _blocks[number - _firstBlock];
        _cachedBlock = -1;
        if (_cache.Length < block.UncompressedLength)
            _cache = new byte[Math.Max(block.UncompressedLength, 2 * BlockBytes)];
        var buffer = ArrayPool<byte>.Shared.Rent(block.Length);
        var length = RandomAccess.Read(block.File.SafeFileHandle, buffer.AsSpan(0, block.Length), block.Position);
        if (!BrotliDecoder.TryDecompress(buffer.AsSpan(0, length), _cache, out _))
            throw new IOException($"a scratch file in {limits.ScratchDirectory} is damaged; restart the console");
        ArrayPool<byte>.Shared.Return(buffer);
        _cachedBlock = number;
        return _cache;
    }

    private FileStream CreateFile()
    {
        Directory.CreateDirectory(limits.ScratchDirectory);
        var path = Path.Combine(limits.ScratchDirectory, $"gitopskafka-audit-{Path.GetRandomFileName()}");
        var options = new FileStreamOptions
        {
            Mode = FileMode.CreateNew,
            Access = FileAccess.ReadWrite,
            BufferSize = 0,
        };
        if (OperatingSystem.IsWindows())
        {
            options.Options = FileOptions.DeleteOnClose;
            return new FileStream(path, options);
        }

        // A file that is unlinked while it is open also disappears if the process is killed.
        options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        var file = new FileStream(path, options);
        File.Delete(path);
        return file;
    }

    private readonly record struct Block(FileStream File, long Position, int Length, int UncompressedLength);
}
