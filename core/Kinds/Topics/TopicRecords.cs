using System.Numerics;

namespace GitOpsKafka.Core.Kinds.Topics;

/// <summary>Describes what partitions store, for the message of a change that waits for an approval. Pure.</summary>
public static class TopicRecords
{
    /// <summary>Returns text that follows "has", such as <c>at least 3 GiB of records, the oldest from …</c>.</summary>
    /// <param name="first">The first record of each partition.</param>
    /// <param name="placement">Null if Kafka does not report the sizes.</param>
    public static string Describe(
        ImmutableArray<PartitionId> partitions,
        IReadOnlyDictionary<PartitionId, Observed<TimedOffset?>> first,
        KafkaPlacementView? placement
    )
    {
        var known = first.Values.OfType<Observed<TimedOffset?>.Known>().ToList();
        var oldest = known.Min(partition => partition.Value?.Timestamp);
        var bytes = placement is null ? null : SizeOf([.. partitions], placement);
        var isComplete = known.Count == partitions.Length;
        if (oldest is null && isComplete && bytes is null or 0)
            return "no records";

        var size = bytes is null ? "records of unknown size" : $"{Round(bytes.Value)} of records";
        var age = oldest is null
            ? ""
            : $", the oldest from {oldest.Value.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture)}";
        return size + age + (isComplete ? "" : ", and partitions that could not be checked");
    }

    /// <summary>One significant digit keeps the status from changing with every write of a client.</summary>
    private static string Round(long bytes)
    {
        string[] units = ["KiB", "MiB", "GiB", "TiB"];
        var power = Math.Min(BitOperations.Log2((ulong)bytes) / 10, units.Length);
        if (power == 0)
            return "less than 1 KiB";
        var count = bytes >> (10 * power);
        var step = count switch
        {
            < 10 => 1,
            < 100 => 10,
            _ => 100,
        };
        return $"at least {count / step * step} {units[power - 1]}";
    }

    /// <summary>Counts the largest replica of each partition. Null if no broker reports any.</summary>
    private static long? SizeOf(HashSet<PartitionId> partitions, KafkaPlacementView placement)
    {
        var sizes = (
            from broker in placement.LogDirs.Values.OfType<Observed<ImmutableArray<LogDirContents>>.Known>()
            from directory in broker.Value
            from replica in directory.Replicas
            where partitions.Contains(replica.Partition)
            group replica.Bytes by replica.Partition into replicas
            select replicas.Max()
        ).ToList();
        return sizes.Count == 0 ? null : sizes.Sum();
    }
}
