using System.Buffers.Binary;

namespace GitOpsKafka.Clients.Bus.Publishing;

/// <summary>
/// Computes the partition to which the producers of <see cref="BusClientFactory"/> write a key. It uses murmur2, like
/// the Java clients. Pure. Source:
/// https://github.com/apache/kafka/blob/trunk/clients/src/main/java/org/apache/kafka/common/utils/Utils.java.
/// </summary>
internal static class KeyPartitioner
{
    private const uint Multiplier = 0x5bd1e995;

    public static int PartitionFor(string key, int partitionCount) =>
        (int)((Murmur2(Encoding.UTF8.GetBytes(key)) & int.MaxValue) % (uint)partitionCount);

    private static uint Murmur2(ReadOnlySpan<byte> remaining)
    {
        var hash = 0x9747b28c ^ (uint)remaining.Length;
        for (; remaining.Length >= sizeof(uint); remaining = remaining[sizeof(uint)..])
        {
            var word = BinaryPrimitives.ReadUInt32LittleEndian(remaining) * Multiplier;
            hash = (hash * Multiplier) ^ ((word ^ (word >> 24)) * Multiplier);
        }

        for (var i = 0; i < remaining.Length; i++)
            hash ^= (uint)remaining[i] << (8 * i);
        if (remaining.Length > 0)
            hash *= Multiplier;
        hash = (hash ^ (hash >> 13)) * Multiplier;
        return hash ^ (hash >> 15);
    }
}
