using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.BackupProtocol;

/// <summary>Source offsets that cannot be restored, because the backup is damaged or incomplete. Immutable.</summary>
public sealed record MissingRange
{
    [Required, Description("Name of the topic in the backup.")]
    public string Topic { get; init; } = "";

    [Required, Description("Number of the partition.")]
    public int Partition { get; init; }

    [Required, Description("First missing offset of the source partition.")]
    public long FromOffset { get; init; }

    [Description("Offset after the last missing one. Absent if the end of the partition is unknown.")]
    public long? ToOffset { get; init; }

    [Description("Number of missing records. Absent if it is unknown, in which case the range may have had none.")]
    public long? Records { get; init; }

    [Required, Description("Key of the damaged or incomplete object, relative to the root of the backup.")]
    public string Key { get; init; } = "";

    /// <summary>Sorts ranges, and joins the adjacent ones that depend on the same object.</summary>
    public static IReadOnlyList<MissingRange> Join(IEnumerable<MissingRange> ranges)
    {
        var joined = new List<MissingRange>();
        var sorted = ranges
            .OrderBy(range => range.Topic, StringComparer.Ordinal)
            .ThenBy(range => (range.Partition, range.FromOffset));
        foreach (var range in sorted)
        {
            if (joined is [.., var last] && range.Continues(last))
                joined[^1] = last with { ToOffset = range.ToOffset, Records = last.Records + range.Records };
            else
                joined.Add(range);
        }

        return joined;
    }

    /// <summary>Names the first few ranges, as a phrase.</summary>
    /// <param name="total">The number of all ranges, which may exceed the length of the list.</param>
    public static string Summarize(IReadOnlyList<MissingRange> ranges, int total)
    {
        const int MaxNamed = 3;
        var named = string.Join(", ", ranges.Take(MaxNamed).Select(range => range.Describe()));
        return total > MaxNamed ? $"{named}, and {total - MaxNamed} more" : named;
    }

    private string Describe()
    {
        var offsets = ToOffset is { } end ? $"offsets {FromOffset} to {end - 1}" : $"any offsets from {FromOffset} on";
        return $"{offsets} of partition {Partition} of topic {Topic} ({Key})";
    }

    private bool Continues(MissingRange other) =>
        (Topic, Partition, Key) == (other.Topic, other.Partition, other.Key) && FromOffset == other.ToOffset;
}
