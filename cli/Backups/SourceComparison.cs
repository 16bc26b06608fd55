using GitOpsKafka.Backup.Comparison;
using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Cli.Output;

namespace GitOpsKafka.Cli.Backups;

/// <summary>The part of <c>backup verify</c> that compares the last recovery point with Kafka. Immutable.</summary>
internal sealed class SourceComparison(long checkpoint, ComparisonReport report)
{
    /// <summary>A comparison without a defect but also without full evidence did not complete.</summary>
    public int Code =>
        report switch
        {
            { IsMatch: true } => ExitCode.Success,
            { Defects.Count: > 0 } => ExitCode.Findings,
            _ => ExitCode.Error,
        };

    public static async Task<SourceComparison> RunAsync(
        BackupRepository repository,
        ClusterClient client,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var reader = await BackupReader.OpenAsync(repository, cancellationToken);
        var last = (await reader.ListAsync(cancellationToken)).LastComplete
            ?? throw new CommandException(
                "the backup has no recovery point to compare; wait for one, or omit --against-cluster"
            );
        var point = await reader.ReadCheckpointAsync(last.Sequence, cancellationToken);
        if (point.Topics.Count == 0)
        {
            throw new CommandException(
                $"checkpoint {point.Sequence} has no topics to compare; check the topic patterns and the permissions "
                    + "of the backup"
            );
        }

        var source = new SourceReader(client, new ComparisonLimits(), time);
        var comparison = new BackupComparison(reader, point, HistoryRange.Of(point.Topics), source);
        var result = await comparison.CompareAsync(cancellationToken);
        return new SourceComparison(point.Sequence, result);
    }

    public IEnumerable<StyledLine> Lines() =>
        report.Findings.Select(range => StyledLine.Of((range.Describe(), range.IsDefect ? Tone.Error : Tone.Warning)));

    public StyledLine Summary()
    {
        var result = report switch
        {
            { IsMatch: true, Findings.Count: 0 } => "matches",
            { IsMatch: true } => "matches what Kafka still has",
            { Defects.Count: > 0 } => $"does NOT match, {Print.Count(report.Defects.Count, "range")}",
            { Unread.Count: > 0 } => $"unknown, {Print.Count(report.Unread.Count, "range")} not compared",
            _ => "unknown, because Kafka no longer has any of its records",
        };
        var counts = $"equal records: {report.EqualRecords}, removed by compaction: {report.CompactedRecords}";
        return StyledLine.Of(
            ($"Checkpoint {checkpoint} against the cluster ({counts}): ", Tone.Plain),
            (result, report.IsMatch ? Tone.Success : Tone.Error)
        );
    }

    public object ToDocument() =>
        new
        {
            matches = report.IsMatch,
            checkpoint,
            equalRecords = report.EqualRecords,
            compactedRecords = report.CompactedRecords,
            ranges = report.Findings.Select(range => new
            {
                topic = range.Topic,
                partition = range.History.Partition,
                fromOffset = range.FromOffset,
                // The offset after the last affected one.
                toOffset = range.ToOffset,
                problem = $"{range.Problem}",
                cause = range.Cause,
            }),
        };
}
