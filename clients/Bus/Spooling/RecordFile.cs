using System.Buffers;
using System.Buffers.Binary;
using GitOpsKafka.Clients.Kafka.Records;
using Microsoft.Win32.SafeHandles;

namespace GitOpsKafka.Clients.Bus.Spooling;

/// <summary>
/// An append-only file of records, each prefixed with its length and CRC-32C. Opening the file truncates a record that
/// a crash left partially written. Not thread-safe, but <see cref="Flush"/> may run concurrently with
/// <see cref="Append"/>.
/// </summary>
internal sealed class RecordFile : IDisposable
{
    private const int HeaderBytes = 8;

    /// <summary>A large batch is written in chunks of about this size, so that it is not copied as a whole.</summary>
    private const int ChunkBytes = 32 << 10;

    private readonly SafeFileHandle _handle;

    private RecordFile(SafeFileHandle handle, long length) => (_handle, Length) = (handle, length);

    /// <summary>The length of the file in bytes.</summary>
    public long Length { get; private set; }

    /// <param name="records">All complete records, in order; empty for a new file.</param>
    /// <param name="tornBytes">
    /// The number of truncated bytes. They are saved in a file with the suffix <c>.torn</c>.
    /// </param>
    public static RecordFile Open(string path, out List<SpoolRecord> records, out long tornBytes)
    {
        records = [];
        var length = 0L;
        using (var stream = new FileStream(path, FileMode.OpenOrCreate, FileAccess.Read, FileShare.ReadWrite))
        {
            var fileLength = stream.Length;
            while (ReadPayload(stream, fileLength - length) is { } payload)
            {
                records.Add(SpoolRecord.Read(payload));
                length += HeaderBytes + payload.Length;
            }

            tornBytes = fileLength - length;
            if (tornBytes > 0)
            {
                using var torn = File.Create(path + ".torn");
                stream.Position = length;
                stream.CopyTo(torn);
            }
        }

        var handle = File.OpenHandle(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.Read);
        RandomAccess.SetLength(handle, length);
        return new RecordFile(handle, length);
    }

    /// <exception cref="IOException">
    /// The write failed, for example because the disk is full. Nothing was appended.
    /// </exception>
    public void Append(params ReadOnlySpan<SpoolRecord> records)
    {
        var frames = new ArrayBufferWriter<byte>();
        var end = Length;
        try
        {
            for (var i = 0; i < records.Length; i++)
            {
                WriteFrame(records[i].ToBytes(), frames);
                if (frames.WrittenCount < ChunkBytes && i < records.Length - 1)
                    continue;
                RandomAccess.Write(_handle, frames.WrittenSpan, end);
                end += frames.WrittenCount;
                frames.ResetWrittenCount();
            }
        }
        catch
        {
            // Otherwise the records that were written before the disk filled up would be read as appended.
            RandomAccess.SetLength(_handle, Length);
            throw;
        }

        Length = end;
    }

    /// <summary>Returns when all appended records are on disk.</summary>
    public void Flush() => RandomAccess.FlushToDisk(_handle);

    public void Dispose() => _handle.Dispose();

    private static void WriteFrame(ReadOnlySpan<byte> payload, ArrayBufferWriter<byte> output)
    {
        var header = output.GetSpan(HeaderBytes);
        BinaryPrimitives.WriteInt32LittleEndian(header, payload.Length);
        BinaryPrimitives.WriteUInt32LittleEndian(header[4..], RecordBatchHeader.Crc32C(payload));
        output.Advance(HeaderBytes);
        output.Write(payload);
    }

    /// <summary>Reads the next record. Returns null if it is missing, incomplete or damaged.</summary>
    private static byte[]? ReadPayload(FileStream stream, long remainingBytes)
    {
        if (remainingBytes < HeaderBytes)
            return null;
        Span<byte> header = stackalloc byte[HeaderBytes];
        stream.ReadExactly(header);
        var length = BinaryPrimitives.ReadInt32LittleEndian(header);
        // A file system may leave zeros after a power failure, and the checksum of an empty payload is 0.
        if (length <= 0 || length > remainingBytes - HeaderBytes)
            return null;
        var payload = new byte[length];
        stream.ReadExactly(payload);
        return RecordBatchHeader.Crc32C(payload) == BinaryPrimitives.ReadUInt32LittleEndian(header[4..])
            ? payload
            : null;
    }
}
