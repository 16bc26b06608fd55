using GitOpsKafka.Backup.Capture;
using GitOpsKafka.Backup.Capture.Monitoring;
using GitOpsKafka.Backup.Capture.Offsets;
using GitOpsKafka.Backup.Comparison;
using GitOpsKafka.Backup.Format.Checkpoints;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Cli.Backups;

/// <summary>Prints the progress of <c>backup create</c>, and adds up its result. Not thread-safe.</summary>
internal sealed class CreateProgress(CliConsole console, string location, ReportedGaps reported)
{
    private readonly HashSet<string> _shown = [];
    private BackupCreateDocument _result = new() { Location = location };

    public void RoundEnded(CaptureStatus status)
    {
        WarnOnce(status.Warnings.Append(status.Fault).OfType<JobFault>().Select(warning => warning.Message));
        if (status is not { Fault: null, Last: { } last })
            return;
        _result = _result with
        {
            Checkpoint = last.IsComplete ? last.ToSummary() : _result.Checkpoint,
            Topics = last.Topics.Count,
            Groups = last.Groups.Count,
            Records = _result.Records + last.Packs.Sum(pack => pack.Records),
            Bytes = _result.Bytes + last.Packs.Sum(pack => pack.Size),
            Gaps = [.. last.Gaps.Except(reported.Gaps)],
        };
        WarnOnce(_result.Gaps.Select(BackupLines.Gap));
        if (!last.IsComplete && last.Packs.Count > 0)
            console.Note($"copied {_result.Records} records, {status.LagRecords} offsets remain");
    }

    /// <summary>Prints the remaining warnings, and returns the result.</summary>
    public BackupCreateDocument Finish(
        CaptureStatus status,
        BackupSettings settings,
        OneTimeResult run,
        IReadOnlyList<TopicState> earlierTopics
    )
    {
        List<string> missing =
        [
            .. _result.Gaps.Select(BackupLines.Gap),
            .. FindUnmatched(status, settings),
            .. run.Defects.Select(defect => $"not repaired: {defect.Range.Describe()}"),
            .. FindUnchecked(run.Comparison).Concat(run.Repairs?.Unread ?? []).Select(range => range.Describe()),
            .. (status.Last?.UnreadableGroups ?? [])
                .Intersect(settings.Groups.Include, StringComparer.Ordinal)
                .Select(group => $"Kafka denied access to group {group}; allow Describe on it"),
        ];
        if (!run.IsCopied)
            missing.Add("timed out before all records and offsets could be read; repeat the command to continue");
        List<string> warnings =
        [
            .. status
                .Warnings.Concat([status.RetentionFault, SkippedGroups.Describe(status.Last)])
                .OfType<JobFault>()
                .Select(warning => warning.Message),
            .. (status.Last?.Unreadable ?? []).Select(part => $"Kafka did not let the backup read the {part}"),
            .. (run.Comparison?.Defects ?? []).Select(range => $"found before the repair: {range.Describe()}"),
            .. FindUnmatchedGroups(status, settings),
            .. FindEndedTopics(status, earlierTopics),
            .. missing,
        ];
        WarnOnce(warnings);
        if (run.Repairs is { } repairs)
            console.Note($"compared {repairs.EqualRecords} repaired records with Kafka");
        return _result with { Complete = missing.Count == 0, Warnings = warnings };
    }

    /// <summary>Returns the ranges that were not compared, unless a repair has replaced their history.</summary>
    private static IEnumerable<RangeFinding> FindUnchecked(ComparisonReport? comparison)
    {
        var defective = (comparison?.Defects ?? []).Select(range => range.History).ToHashSet();
        return (comparison?.Unread ?? []).Where(range => !defective.Contains(range.History));
    }

    private static IEnumerable<string> FindEndedTopics(CaptureStatus status, IReadOnlyList<TopicState> earlier)
    {
        var current = status.Last?.Topics ?? earlier;
        var names = current.Select(topic => topic.Name).ToHashSet(StringComparer.Ordinal);
        foreach (var topic in earlier.ExceptBy(current.Select(topic => topic.Id), topic => topic.Id))
        {
            var change = names.Contains(topic.Name) ? "was recreated" : "was deleted or is no longer selected";
            yield return $"topic {topic.Name} {change}, so the backup lacks the records that it received after the "
                + "previous run";
        }
    }

    private static IEnumerable<string> FindUnmatchedGroups(CaptureStatus status, BackupSettings settings)
    {
        var names = (status.Last?.Groups ?? []).Select(group => group.Name).ToList();
        return settings
            .Groups.Include.Where(pattern => !names.Exists(new NameSelection { Include = [pattern] }.Matches))
            .Select(pattern => $"no group with offsets in the selected topics matches {pattern}");
    }

    /// <summary>Kafka hides the topics for which a user has no permission, so only their absence shows that.</summary>
    private static IEnumerable<string> FindUnmatched(CaptureStatus status, BackupSettings settings)
    {
        var names = (status.Last?.Topics ?? []).Select(topic => topic.Name).ToList();
        return settings
            .Topics.Include.DefaultIfEmpty("*")
            .Concat(settings.SchemaTopics)
            .Where(pattern => !names.Exists(new NameSelection { Include = [pattern] }.Matches))
            .Select(pattern => $"no topic matches {pattern}; check the name and the permissions of the Kafka user");
    }

    private void WarnOnce(IEnumerable<string> warnings)
    {
        foreach (var warning in warnings.Where(_shown.Add))
            console.Warn(warning);
    }
}
