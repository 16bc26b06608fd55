using GitOpsKafka.Cli.Output;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Cli.Backups;

/// <summary>Formats the ranges that a damaged backup cannot restore. Pure.</summary>
internal static class MissingLines
{
    /// <summary>Returns an empty line and a table, or nothing if no range is missing.</summary>
    public static IEnumerable<StyledLine> Table(IReadOnlyList<MissingRange> ranges)
    {
        if (ranges.Count == 0)
            return [];
        var table = TextTable.Of(
            ranges,
            ("Topic", range => range.Topic),
            ("Partition", range => $"{range.Partition}"),
            ("Missing offsets", range =>
                range.ToOffset is { } end ? $"{range.FromOffset} to {end - 1}" : $"from {range.FromOffset} on"
            ),
            ("Records", range => range.Records is { } records ? $"{records}" : "unknown"),
            ("Object", range => range.Key)
        );
        return [StyledLine.Empty, .. table];
    }
}
