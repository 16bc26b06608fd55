using System.Text.Json.Serialization;

namespace GitOpsKafka.Core.Kinds.Groups;

/// <summary>The state that the record of a started reset holds. Immutable.</summary>
public sealed record ResetRecord(string Id, ImmutableArray<OffsetMove> Moves, bool IsShareGroup)
{
    private const int MovesPerLine = 100;

    /// <summary>Returns the offsets before the reset, or null if the group had none.</summary>
    public IReadOnlyList<TopicReset>? ListPrevious()
    {
        var previous = Moves
            .Where(move => move.From is not null)
            .GroupBy(move => move.Topic, StringComparer.Ordinal)
            .Select(topic => new TopicReset
            {
                Name = topic.Key,
                Offsets = topic.ToDictionary(move => Print.Value(move.Partition), move => move.From!.Value),
            })
            .ToList();
        return previous.Count == 0 ? null : previous;
    }

    /// <summary>Returns the lines for the audit log, with the previous and the new offset of each partition.</summary>
    public IEnumerable<string> DescribeMoves(string group) =>
        from topic in Moves.GroupBy(move => move.Topic, StringComparer.Ordinal)
        from chunk in topic.Chunk(MovesPerLine)
        let moves = chunk.Select(move =>
            string.Create(CultureInfo.InvariantCulture, $"{move.Partition}: {(object?)move.From ?? "none"} → {move.To}")
        )
        select $"offsets of group {group} in topic {topic.Key} by partition: {string.Join(", ", moves)}";
}

/// <summary>The change of one offset. Immutable.</summary>
/// <param name="From">The previous offset; null if the group had none.</param>
public sealed record OffsetMove(string Topic, int Partition, long? From, long To)
{
    [JsonIgnore]
    public PartitionId Id => new(Topic, Partition);
}
