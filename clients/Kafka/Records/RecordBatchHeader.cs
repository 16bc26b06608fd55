using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.InteropServices;

namespace GitOpsKafka.Clients.Kafka.Records;

/// <summary>
/// The header of a record batch in format 2, which Kafka writes since version 0.11. Immutable. Source:
/// https://kafka.apache.org/documentation/#recordbatch.
/// </summary>
/// <param name="TotalLength">The length of the batch, including this header.</param>
/// <param name="NextOffset">The offset after the batch's last one, whose record compaction may have removed.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct RecordBatchHeader(
    long BaseOffset,
    int TotalLength,
    int LeaderEpoch,
    short Attributes,
    long NextOffset,
    long BaseTimestamp,
    long MaxTimestamp,
    long ProducerId,
    int BaseSequence,
    int RecordCount,
    uint Checksum
)
{
    public const int Length = 61;

    /// <summary>The length of the base offset and of the length field, which does not count them.</summary>
    private const int PrefixLength = 12;

    private const int MagicPosition = 16;
    private const int ChecksumPosition = 17;
    private const int AttributesPosition = 21;

    public int Codec => Attributes & 0x07;

    public bool IsLogAppendTime => (Attributes & 0x08) != 0;

    public bool IsTransactional => (Attributes & 0x10) != 0;

    public bool IsControl => (Attributes & 0x20) != 0;

    /// <summary>Whether compaction has removed records of this batch.</summary>
    public bool IsCompacted => RecordCount < NextOffset - BaseOffset;

    /// <summary>Reads the header of the first batch, and verifies the batch's checksum.</summary>
    /// <returns>False if the bytes end before the batch does.</returns>
    /// <exception cref="InvalidDataException">The batch is corrupt, or has another format.</exception>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out RecordBatchHeader header)
    {
        header = default;
        if (bytes.Length <= MagicPosition)
            return false;
        if (bytes[MagicPosition] != 2)
        {
            throw new InvalidDataException(
                $"it has message format {bytes[MagicPosition]}, and only format 2 (Kafka 0.11 and later) is supported; "
                    + "exclude the topic until retention has deleted the old records"
            );
        }

        var totalLength = (long)BinaryPrimitives.ReadInt32BigEndian(bytes[8..]) + PrefixLength;
        if (totalLength < Length)
            throw new InvalidDataException("its length is invalid");
        if (totalLength > bytes.Length)
            return false;
        var checksum = BinaryPrimitives.ReadUInt32BigEndian(bytes[ChecksumPosition..]);
        if (checksum != Crc32C(bytes[AttributesPosition..(int)totalLength]))
            throw new InvalidDataException("its checksum does not match");

        var baseOffset = BinaryPrimitives.ReadInt64BigEndian(bytes);
        header = new RecordBatchHeader(
            baseOffset,
            (int)totalLength,
            LeaderEpoch: BinaryPrimitives.ReadInt32BigEndian(bytes[PrefixLength..]),
            Attributes: BinaryPrimitives.ReadInt16BigEndian(bytes[AttributesPosition..]),
            NextOffset: baseOffset + BinaryPrimitives.ReadInt32BigEndian(bytes[23..]) + 1,
            BaseTimestamp: BinaryPrimitives.ReadInt64BigEndian(bytes[27..]),
            MaxTimestamp: BinaryPrimitives.ReadInt64BigEndian(bytes[35..]),
            ProducerId: BinaryPrimitives.ReadInt64BigEndian(bytes[43..]),
            BaseSequence: BinaryPrimitives.ReadInt32BigEndian(bytes[53..]),
            RecordCount: BinaryPrimitives.ReadInt32BigEndian(bytes[57..]),
            checksum
        );
        return true;
    }

    /// <summary>Computes the checksum of a batch from its bytes after the checksum field.</summary>
    public static uint Crc32C(ReadOnlySpan<byte> bytes)
    {
        var crc = uint.MaxValue;
        for (; bytes.Length >= sizeof(ulong); bytes = bytes[sizeof(ulong)..])
            crc = BitOperations.Crc32C(crc, BinaryPrimitives.ReadUInt64LittleEndian(bytes));
        foreach (var value in bytes)
            crc = BitOperations.Crc32C(crc, value);
        return ~crc;
    }
}
