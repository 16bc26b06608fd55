using GitOpsKafka.Backup.Comparison;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Backup.Repair;

namespace GitOpsKafka.Backup.Drills;

/// <summary>
/// Compares the topics of a drill with Kafka, which the restore alone cannot do, and records the defects. Thread-safe.
/// </summary>
internal sealed class DrillComparison(ClusterClient client, DefectLedger? ledger, TimeProvider time)
{
    /// <summary>The next drill may be days away, so a restart of a broker must not fail this one.</summary>
    private const int MaxAttempts = 3;

    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(15);

    /// <param name="checkpoint">The restored checkpoint, with only the restored topics.</param>
    /// <returns>The number of equal records, and a fault unless all that Kafka still has was equal.</returns>
    public async Task<(long Records, JobFault? Fault)> RunAsync(
        BackupReader reader,
        Checkpoint checkpoint,
        CancellationToken cancellationToken
    )
    {
        var source = new SourceReader(client, new ComparisonLimits(), time);
        for (var attempt = 1; ; attempt++)
        {
            var comparison = new BackupComparison(reader, checkpoint, HistoryRange.Of(checkpoint.Topics), source);
            var fault = await CompareAsync(comparison, cancellationToken);
            var report = comparison.Report;
            if (report.Defects is { Count: > 0 } defects)
            {
                if (ledger is not null)
                    await ledger.AddAsync(reader.Repository, defects, time.GetUtcNow(), cancellationToken);
                const string Remedy = "The condition RecoveryPointHealthy shows whether the backup has repaired it.";
                return (report.EqualRecords, DefectReports.ToFault(defects, Remedy));
            }

            if (fault is null || attempt == MaxAttempts)
                return (report.EqualRecords, fault);
            await Task.Delay(RetryDelay, time, cancellationToken);
        }
    }

    /// <returns>Why something could not be read, or null.</returns>
    private static async Task<JobFault?> CompareAsync(BackupComparison comparison, CancellationToken cancellationToken)
    {
        try
        {
            var report = await comparison.CompareAsync(cancellationToken);
            return report.Unread is [var unread, ..] ? DefectReports.UnreadFault(unread) : null;
        }
        catch (BackupException failure)
        {
            return failure.ToFault();
        }
    }
}
