using System.IO.Compression;
using GitOpsKafka.Clients.Kafka.Records;
using K4os.Compression.LZ4;
using K4os.Compression.LZ4.Streams;
using Snappier;
using ZstdSharp;

namespace GitOpsKafka.Backup.Kafka.Codecs;

/// <summary>Compresses the records of a batch. Thread-safe.</summary>
internal static class BatchCompressor
{
    /// <summary>
    /// Compresses a batch, unless that would not make it smaller. A batch does not record the level of its producer,
    /// so the level rises from Kafka's default until the batch is small enough.
    /// </summary>
    /// <param name="codec">One of <see cref="BatchCodecs"/> that compresses.</param>
    /// <param name="desiredBytes">The size of the batch above which a higher level is tried.</param>
    public static void Compress(RecordBatch batch, int codec, double desiredBytes)
    {
        // Snappy has the worst case of the four codecs, and the constant covers the headers of the others.
        var buffer = Buffers.Pool.Rent(Snappy.GetMaxCompressedLength(batch.Body.Length) + 1024);
        var length = batch.Body.Length;
        foreach (var level in LevelsOf(codec))
        {
            length = codec switch
            {
                BatchCodecs.Snappy => Snappy.Compress(batch.Body, buffer),
                BatchCodecs.Zstandard => WriteZstandard(level, batch.Body, buffer),
                _ => WriteStream(codec, level, batch.Body, buffer),
            };
            if (RecordBatchHeader.Length + length <= desiredBytes)
                break;
        }

        if (length < batch.Body.Length)
            batch.ReplaceBody(codec, buffer.AsSpan(0, length));
        Buffers.Pool.Return(buffer);
    }

    private static ReadOnlySpan<int> LevelsOf(int codec) =>
        codec switch
        {
            BatchCodecs.Gzip => [6, 9],
            BatchCodecs.Snappy => [0],
            BatchCodecs.Lz4 => [0, 9, 12],
            BatchCodecs.Zstandard => [3, 9, 19],
            _ => throw new ArgumentOutOfRangeException(nameof(codec)),
        };

    private static int WriteZstandard(int level, ReadOnlySpan<byte> records, Span<byte> target)
    {
        using var compressor = new Compressor(level);
        return compressor.Wrap(records, target);
    }

    private static int WriteStream(int codec, int level, ReadOnlySpan<byte> records, byte[] buffer)
    {
        using var target = new MemoryStream(buffer);
        // Kafka rejects LZ4 frames whose blocks depend on each other.
        Stream encoder =
            codec == BatchCodecs.Gzip
                ? new GZipStream(target, new ZLibCompressionOptions { CompressionLevel = level }, leaveOpen: true)
                : LZ4Stream.Encode(
                    target,
                    new LZ4EncoderSettings { ChainBlocks = false, CompressionLevel = (LZ4Level)level },
                    leaveOpen: true
                );
        using (encoder)
            encoder.Write(records);
        return (int)target.Position;
    }
}
