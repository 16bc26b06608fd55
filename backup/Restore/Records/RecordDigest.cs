using System.Numerics;
using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Restore.Records;

/// <summary>
/// Computes the digest that compares a restored partition with the backup. It is the sum of one term for each record,
/// so ranges can be added in any order, and each term depends on the record's position. It detects faults, not
/// tampering. Pure.
/// </summary>
internal static class RecordDigest
{
    /// <param name="ordinal">The number of restored records before this one in its partition.</param>
    public static ulong Of(long ordinal, in RecordContent record)
    {
        var digest = Mix(0, (ulong)ordinal);
        digest = Mix(digest, (ulong)record.Timestamp);
        digest = Mix(digest, Checksum(record.KeyLength, record.Key));
        digest = Mix(digest, Checksum(record.ValueLength, record.Value));
        return Mix(digest, Checksum(record.Headers.Length, record.Headers));
    }

    private static ulong Checksum(int length, ReadOnlySpan<byte> bytes) =>
        ((ulong)(uint)length << 32) | RecordBatchHeader.Crc32C(bytes);

    /// <summary>Each step is reversible, so a change of any one value changes the result.</summary>
    private static ulong Mix(ulong digest, ulong value) =>
        BitOperations.RotateLeft((digest ^ value) * 0x9E3779B97F4A7C15, 31) * 0xBF58476D1CE4E5B9;
}
