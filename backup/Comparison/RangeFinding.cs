using System.Text.Json.Serialization;

namespace GitOpsKafka.Backup.Comparison;

/// <summary>Offsets of a history that are not known to equal the source. Immutable.</summary>
/// <param name="ToOffset">The offset after the last affected one.</param>
/// <param name="Cause">A clause in lowercase. Null if the problem needs no explanation.</param>
internal sealed record RangeFinding(
    string Topic,
    HistoryKey History,
    long FromOffset,
    long ToOffset,
    RangeProblem Problem,
    string? Cause = null
)
{
    /// <summary>Whether the backup is known to be wrong in this range.</summary>
    [JsonIgnore]
    public bool IsDefect => Problem is not (RangeProblem.Deleted or RangeProblem.NotCompared);

    public bool Contains(RangeFinding other) =>
        History == other.History && FromOffset <= other.FromOffset && other.ToOffset <= ToOffset;

    /// <summary>Returns a sentence without its final period.</summary>
    public string Describe()
    {
        var problem = Problem switch
        {
            RangeProblem.Missing => "are missing from the backup",
            RangeProblem.Differing => "differ between the backup and Kafka",
            RangeProblem.Surplus => "are in the backup, but are not committed records in Kafka",
            RangeProblem.Damaged => "cannot be read from the backup",
            RangeProblem.Deleted => "were not compared, because Kafka has deleted them",
            _ => "were not compared",
        };
        return $"Offsets {FromOffset} to {ToOffset - 1} of partition {History.Partition} of topic {Topic} {problem}"
            + (Cause is null ? "" : $": {Cause}");
    }
}
