namespace GitOpsKafka.Core.Kinds.Mirrors;

/// <summary>The source offsets at which a mirror continues, as Kafka Connect has stored them. Immutable.</summary>
public sealed class MirrorPositions
{
    private readonly Dictionary<PartitionId, long> _next = [];

    /// <summary>Parses the offsets of the source connector. Source: wrapPartition in Kafka's MirrorUtils.</summary>
    public MirrorPositions(KafkaMirror mirror, IEnumerable<ConnectorOffset> stored)
    {
        foreach (var (partition, offset) in stored)
        {
            if (
                partition.Text("cluster") == mirror.SourceAlias
                && partition.Text("topic") is { } topic
                && NumberOf(partition, "partition") is { } number and <= int.MaxValue
                && NumberOf(offset, "offset") is { } last
            )
                _next[new PartitionId(topic, (int)number)] = last + 1;
        }
    }

    /// <summary>The partitions of which a record has been copied, including deleted and excluded ones.</summary>
    public IEnumerable<PartitionId> Partitions => _next.Keys;

    /// <summary>Returns the offset after the last copied record, or 0 if no record has been copied.</summary>
    public long Of(PartitionId partition) => _next.GetValueOrDefault(partition);

    /// <summary>Returns the offsets of each partition that have not been copied.</summary>
    /// <param name="source">It must be read after the positions, so that no position is beyond its end.</param>
    public Dictionary<PartitionId, OffsetRange> BacklogIn(MirrorOffsets source) =>
        source.Partitions.ToDictionary(
            partition => partition.Key,
            partition => Remainder(partition.Value, Of(partition.Key))
        );

    /// <summary>A position beyond the end belongs to a topic that was recreated, so all of the range remains.</summary>
    internal static OffsetRange Remainder(OffsetRange range, long position) =>
        new(position > range.End ? range.Start : Math.Max(position, range.Start), range.End);

    private static long? NumberOf(JsonElement owner, string name) =>
        owner.At(name) is { ValueKind: JsonValueKind.Number } value && value.TryGetInt64(out var number)
            ? number
            : null;
}
