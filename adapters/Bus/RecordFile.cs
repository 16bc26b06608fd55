using System.Buffers;
using System.Buffers.Binary;
using System.Numerics;
using Microsoft.Win32.SafeHandles;

namespace GitOpsKafka.Adapters.Bus;

/// <summary>
/// An append-only file of records, each prefixed with its length and CRC-32C. Opening the file truncates a record that
/// a crash left partially written. Not thread-safe, but <see cref="Flush"/> may run concurrently with
/// <see cref="Append"/>.
/// </summary>
internal sealed class RecordFile : IDisposable
{
    private const int HeaderBytes = 8;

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
        var bytes = File.Exists(path) ? File.ReadAllBytes(path) : [];
        records = [];
        var length = 0;
        while (TryRead(bytes.AsSpan(length), out var payload))
        {
            records.Add(SpoolRecord.Read(payload));
            length += HeaderBytes + payload.Length;
        }

        tornBytes = bytes.Length - length;
        if (tornBytes > 0)
            File.WriteAllBytes(path + ".torn", bytes[length..]);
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
        foreach (var record in records)
            WriteFrame(record.ToBytes(), frames);
        try
        {
            RandomAccess.Write(_handle, frames.WrittenSpan, Length);
        }
        catch
        {
            // Otherwise the records that were written before the disk filled up would be read as appended.
            RandomAccess.SetLength(_handle, Length);
            throw;
        }

        Length += frames.WrittenCount;
    }

    /// <summary>Returns when all appended records are on disk.</summary>
    public void Flush() => RandomAccess.FlushToDisk(_handle);

    public void Dispose() => _handle.Dispose();

    private static void WriteFrame(ReadOnlySpan<byte> payload, ArrayBufferWriter<byte> output)
    {
        var header = output.GetSpan(HeaderBytes);
        BinaryPrimitives.WriteInt32LittleEndian(header, payload.Length);
        BinaryPrimitives.WriteUInt32LittleEndian(header[4..], Checksum(payload));
        output.Advance(HeaderBytes);
        output.Write(payload);
    }

    private static bool TryRead(ReadOnlySpan<byte> bytes, out byte[] payload)
    {
        payload = [];
        if (bytes.Length < HeaderBytes)
            return false;
        var length = BinaryPrimitives.ReadInt32LittleEndian(bytes);
        // A file system may leave zeros after a power failure, and the checksum of an empty payload is 0.
        if (length <= 0 || length > bytes.Length - HeaderBytes)
            return false;
        var body = bytes.Slice(HeaderBytes, length);
        if (Checksum(body) != BinaryPrimitives.ReadUInt32LittleEndian(bytes[4..]))
            return false;
        payload = body.ToArray();
        return true;
    }

    private static uint Checksum(ReadOnlySpan<byte> bytes)
    {
        var crc = uint.MaxValue;
        for (; bytes.Length >= sizeof(ulong); bytes = bytes[sizeof(ulong)..])
            crc = BitOperations.Crc32C(crc, BinaryPrimitives.ReadUInt64LittleEndian(bytes));
        foreach (var value in bytes)
            crc = BitOperations.Crc32C(crc, value);
        return ~crc;
    }
}
