using GitOpsKafka.Backup.Comparison;
using GitOpsKafka.Backup.Repair;

namespace GitOpsKafka.Backup.Restore.Losses;

/// <summary>Adds to a plan what only a comparison with the source could find, such as a hole.</summary>
internal static class KnownDefects
{
    private const int MaxWarnings = 10;

    public static async Task<RestorePlan> ReportAsync(
        RestorePlan plan,
        BackupRepository repository,
        CancellationToken cancellationToken
    )
    {
        DefectList defects;
        try
        {
            defects = await DefectList.ReadAsync(repository, cancellationToken);
        }
        catch (BackupException failure) when (Damage.Of(failure) is { } damage)
        {
            var unknown = $"The backup's object {damage.Key} {damage.Problem}, so known holes cannot be listed.";
            return plan with { Warnings = [.. plan.Warnings, unknown] };
        }

        // The restore finds damaged objects itself, and they may have been replaced since.
        var ranges = defects
            .FindAffecting(plan.Topics.Select(topic => topic.State))
            .Where(range => range.Problem != RangeProblem.Damaged)
            .ToList();
        var warnings = ranges
            .Take(MaxWarnings)
            .Select(range => $"{range.Describe()}. A later checkpoint may have a new copy of the partition.");
        var missing = ranges
            .Where(range => range.Problem is RangeProblem.Missing or RangeProblem.Differing)
            .Select(ToMissing);
        return plan with { Absent = [.. plan.Absent.Union(missing)], Warnings = [.. warnings, .. plan.Warnings] };
    }

    private static MissingRange ToMissing(RangeFinding range) =>
        new()
        {
            Topic = range.Topic,
            Partition = range.History.Partition,
            FromOffset = range.FromOffset,
            ToOffset = range.ToOffset,
            Key = DefectList.Key,
        };
}
