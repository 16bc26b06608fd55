namespace GitOpsKafka.Backup.Hosting;

/// <summary>
/// The work of pod 0, which the worker observes through <see cref="BackupJob.SyncRoute"/>. Thread-safe.
/// </summary>
internal interface IJob
{
    /// <summary>Runs the job. It reports failures instead of throwing them.</summary>
    Task RunAsync(CancellationToken cancellationToken);

    /// <summary>Passes on what the worker sent, and returns the current report without waiting.</summary>
    JobReport Sync(SyncRequest request);
}
