using System.Diagnostics;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;

namespace GitOpsKafka.Benchmarks.Backups;

/// <summary>Runs the program of the backup pods and the restore pods, in a new process for each job.</summary>
internal sealed class MeasuredJobs(string bootstrap, StorageLocation storage)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(20);

    /// <summary>Backs up a topic until the first complete checkpoint.</summary>
    public Task<JobResult> BackUpAsync(string topic, CancellationToken cancellationToken) =>
        BackUpAsync(topic, TimeSpan.FromMinutes(1), checkpoints: 1, cancellationToken);

    /// <summary>Backs up a topic, and continues for long enough to compare two samples with Kafka.</summary>
    public Task<JobResult> BackUpAndSampleAsync(string topic, CancellationToken cancellationToken) =>
        BackUpAsync(topic, TimeSpan.FromSeconds(10), checkpoints: 4, cancellationToken);

    /// <summary>Restores the only topic of the backup under another name, and checks the number of records.</summary>
    public Task<JobResult> RestoreAsync(string topic, string target, long records, CancellationToken cancellationToken)
    {
        var settings = new RestoreSettings { Id = target, Rename = [new TopicRename { From = topic, To = target }] };
        return RunAsync(
            BackupProcess.CreateJob(bootstrap, storage) with
            {
                Restore = settings,
            },
            IsCompleted,
            cancellationToken
        );

        bool IsCompleted(JobReport report) =>
            report.Restore switch
            {
                { Phase: RestorePhase.Failed } => throw new InvalidOperationException($"{report.Fault}"),
                { Phase: RestorePhase.Completed, RestoredRecords: var restored } when restored != records =>
                    throw new InvalidOperationException($"Restored {restored} records instead of {records}."),
                var restore => restore?.Phase == RestorePhase.Completed,
            };
    }

    private Task<JobResult> BackUpAsync(
        string topic,
        TimeSpan interval,
        int checkpoints,
        CancellationToken cancellationToken
    )
    {
        var settings = new BackupSettings
        {
            Owner = "benchmark",
            Interval = interval,
            Topics = new NameSelection { Include = [topic] },
        };
        return RunAsync(
            BackupProcess.CreateJob(bootstrap, storage) with
            {
                Backup = settings,
            },
            report => report.Backup?.Recent.Count >= checkpoints,
            cancellationToken
        );
    }

    private static async Task<JobResult> RunAsync(
        BackupJob job,
        Func<JobReport, bool> isDone,
        CancellationToken cancellationToken
    )
    {
        await using var pod = new BackupProcess();
        var clock = Stopwatch.StartNew();
        await pod.StartAsync(job);
        var copying = TimeSpan.Zero;
        for (var report = await pod.SyncAsync(); !isDone(report); report = await pod.SyncAsync())
        {
            if (clock.Elapsed > Timeout)
                throw new TimeoutException($"The job did not finish.\n{pod.Process.ReadLogTail()}");
            await Task.Delay(PollInterval, cancellationToken);
            if (report.Restore?.Phase is null or < RestorePhase.Verifying)
                copying = clock.Elapsed;
        }

        using var process = Process.GetProcessById(pod.Process.Id);
        return new JobResult(clock.Elapsed, copying, process.TotalProcessorTime, process.PeakWorkingSet64 / 1048576.0);
    }
}
