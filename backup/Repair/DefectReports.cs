using GitOpsKafka.Backup.Comparison;

namespace GitOpsKafka.Backup.Repair;

/// <summary>Turns the results of the checks into the report of a pod. Pure.</summary>
internal static class DefectReports
{
    private const int MaxListed = 20;

    /// <summary>Adds the open defects. Their warning comes first, because the condition shows only that one.</summary>
    public static BackupReport AddTo(
        BackupReport report,
        DefectList defects,
        IEnumerable<JobFault> sampleWarnings,
        DateTimeOffset now
    )
    {
        var open = defects.GetOpen();
        var warnings = report.Warnings.Concat(sampleWarnings);
        if (open.Count > 0)
        {
            var remedy = defects.FindRepairs(now).Contains(open[0].Range.History)
                ? "The backup copies the partition again. Keep its records in Kafka until then."
                : $"The repair is paused, because the partition was copied again {DefectList.MaxRepairs} times in "
                    + $"{DefectList.RepairPeriod.Days} days. Check the store, or start a backup in a new location.";
            warnings = warnings.Prepend(ToFault(open.ConvertAll(defect => defect.Range), remedy));
        }

        return report with
        {
            DefectCount = open.Count,
            Defects = [.. open.Take(MaxListed).Select(ToReport)],
            Warnings = [.. warnings.Take(MaxListed)],
        };
    }

    /// <param name="ranges">At least one defect.</param>
    public static JobFault ToFault(IReadOnlyList<RangeFinding> ranges, string remedy)
    {
        var count = ranges.Count > 1 ? $" (the first of {ranges.Count} ranges)" : "";
        return new JobFault(BackupDefect.ReasonOf($"{ranges[0].Problem}"), $"{ranges[0].Describe()}{count}. {remedy}");
    }

    public static JobFault UnreadFault(RangeFinding range) =>
        new(
            BackupReasons.KafkaRequestFailed,
            $"{range.Describe().TrimEnd('.')}. Check that a consumer can read the partition."
        );

    public static JobFault SampleWarning(JobFault fault) =>
        fault with
        {
            Message = $"The backup cannot be checked against Kafka. {fault.Message}",
        };

    public static JobFault DamageWarning(DamagedObject damage) =>
        new(
            BackupReasons.BackupCorrupt,
            $"Object {damage.Key} of the backup {damage.Problem}. Run 'gitopskafka backup verify', and check the store."
        );

    private static BackupDefect ToReport(Defect defect)
    {
        var range = defect.Range;
        return new BackupDefect(
            range.Topic,
            range.History.Partition,
            range.FromOffset,
            range.ToOffset,
            $"{range.Problem}",
            defect.DetectedAt
        );
    }
}
