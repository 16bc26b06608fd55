using System.Collections.Immutable;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Platform.BackupProtocol;

namespace GitOpsKafka.Cli.Backups;

/// <summary>Formats the ranges that a damaged backup cannot restore. Pure.</summary>
internal static class MissingLines
{
    /// <summary>Returns an empty line and a table, or nothing if no range is missing.</summary>
    public static IEnumerable<StyledLine> Table(IReadOnlyList<MissingRange> ranges)
    {
        if (ranges.Count == 0)
            return [];
        var table = new TextTable("Topic", "Partition", "Missing offsets", "Records", "Object");
        return [StyledLine.Of(("", Tone.Plain)), .. table.Lines([.. ranges.Select(Row)])];
    }

    private static ImmutableArray<StyledText> Row(MissingRange range) =>
        [
            range.Topic,
            $"{range.Partition}",
            range.ToOffset is { } end ? $"{range.FromOffset} to {end - 1}" : $"from {range.FromOffset} on",
            range.Records is { } records ? $"{records}" : "unknown",
            range.Key,
        ];
}
