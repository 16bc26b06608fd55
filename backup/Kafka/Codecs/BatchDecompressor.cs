using System.Buffers.Binary;
using System.IO.Compression;
using GitOpsKafka.Clients.Kafka.Records;
using K4os.Compression.LZ4.Streams;
using Snappier;
using ZstdSharp;

namespace GitOpsKafka.Backup.Kafka.Codecs;

/// <summary>Decompresses the records of Kafka's batches into one reused buffer. Not thread-safe.</summary>
internal sealed class BatchDecompressor : IBatchDecompressor
{
    private const int MaxBytes = 1 << 30;
    private const int MinBytes = 64 << 10;

    /// <summary>The length of the magic bytes and the two version numbers that start a snappy-java stream.</summary>
    private const int SnappyStreamHeaderLength = 16;

    private byte[] _buffer = [];
    private int _length;
    private Decompressor? _zstd;

    private static ReadOnlySpan<byte> SnappyStreamMagic => [0x82, 0x53, 0x4e, 0x41, 0x50, 0x50, 0x59, 0];

    public ArraySegment<byte> Decompress(int codec, ArraySegment<byte> body)
    {
        if (codec == BatchCodecs.None)
            return body;
        _length = 0;
        try
        {
            if (codec == BatchCodecs.Snappy)
                ReadSnappy(body);
            else
                ReadStream(codec, body);
            return new ArraySegment<byte>(_buffer, 0, _length);
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            // Each library has its own exceptions for bad data. The Zstandard context is now within a frame.
            Dispose();
            throw new InvalidDataException($"its records cannot be decompressed: {failure.Message}", failure);
        }
    }

    public void Dispose()
    {
        _zstd?.Dispose();
        _zstd = null;
        Buffers.Pool.Return(_buffer);
        _buffer = [];
    }

    private void ReadStream(int codec, ArraySegment<byte> body)
    {
        using var source = new MemoryStream(body.Array!, body.Offset, body.Count, writable: false);
        using Stream stream = codec switch
        {
            BatchCodecs.Gzip => new GZipStream(source, CompressionMode.Decompress),
            BatchCodecs.Lz4 => LZ4Stream.Decode(source),
            BatchCodecs.Zstandard => new DecompressionStream(source, _zstd ??= new Decompressor()),
            _ => throw new InvalidDataException($"compression type {codec} is not supported"),
        };
        int read;
        do
        {
            Reserve(1);
            read = stream.Read(_buffer.AsSpan(_length));
            _length += read;
        } while (read > 0);
    }

    /// <summary>Java clients write a stream of blocks with their lengths, and librdkafka writes one block.</summary>
    private void ReadSnappy(ReadOnlySpan<byte> body)
    {
        if (!body.StartsWith(SnappyStreamMagic))
        {
            ReadSnappyBlock(body);
            return;
        }

        body = body[SnappyStreamHeaderLength..];
        while (!body.IsEmpty)
        {
            var length = BinaryPrimitives.ReadInt32BigEndian(body);
            ReadSnappyBlock(body.Slice(sizeof(int), length));
            body = body[(sizeof(int) + length)..];
        }
    }

    private void ReadSnappyBlock(ReadOnlySpan<byte> block)
    {
        Reserve(Snappy.GetUncompressedLength(block));
        _length += Snappy.Decompress(block, _buffer.AsSpan(_length));
    }

    private void Reserve(int bytes)
    {
        var required = (long)_length + bytes;
        if (required > MaxBytes)
            throw new InvalidDataException("they are larger than 1 GiB");
        if (required <= _buffer.Length)
            return;
        var larger = Buffers.Pool.Rent((int)Math.Clamp(Math.Max(required, 2L * _buffer.Length), MinBytes, MaxBytes));
        _buffer.AsSpan(0, _length).CopyTo(larger);
        Buffers.Pool.Return(_buffer);
        _buffer = larger;
    }
}
