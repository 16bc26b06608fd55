using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json.Serialization;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Kinds.Groups;

/// <summary>What is known about one offset reset of a group. Immutable.</summary>
/// <param name="Change">The ID of the change that gave the reset its state.</param>
/// <param name="Moves">Empty for a reset that never started, and for all but the latest reset of a group.</param>
public sealed record ResetRecord(
    string Id,
    ResetState State,
    DateTimeOffset Time,
    string Change,
    ImmutableArray<OffsetMove> Moves
)
{
    private const int MovesPerLine = 100;

    public bool IsShareGroup { get; init; }

    public OffsetResetStatus ToStatus()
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
        return new OffsetResetStatus
        {
            Id = Id,
            State = State,
            Time = Time,
            Previous = previous.Count == 0 ? null : previous,
        };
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
