using GitOpsKafka.Backup.Capture;
using GitOpsKafka.Backup.Capture.Monitoring;
using GitOpsKafka.Clients.Hosting;
using Microsoft.Extensions.Hosting;

namespace GitOpsKafka.Backup.Hosting;

/// <summary>
/// Creates what the job and the shard index of this process call for, and runs it until the process stops. Stopping
/// abandons the work since the last checkpoint, which the next process repeats. Thread-safe.
/// </summary>
internal sealed class JobService : BackgroundService
{
    private readonly JobContext _context;

    public JobService(JobContext context, CaptureMetrics metrics, LoopSupervisor supervisor)
    {
        _context = context;
        if (context.Job.Backup is not { } backup)
        {
            Job = new RestoreJob(context.Job.Restore!, context);
            return;
        }

        Copier = new ShardCopier(context.Kafka, backup.Compress, metrics, context.Time);
        Job = context.Shard == 0 ? new CoordinatorJob(backup, context, Copier, metrics, supervisor) : null;
    }

    /// <summary>Null for a shard other than 0, which only serves requests.</summary>
    public IJob? Job { get; }

    /// <summary>Null for a restore.</summary>
    public ShardCopier? Copier { get; }

    public override void Dispose()
    {
        base.Dispose();
        (Job as IDisposable)?.Dispose();
        Copier?.Dispose();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        _context.Logger.JobStarted(_context.Job.Backup is null ? "restore" : "backup", _context.Shard);
        try
        {
            await (Job?.RunAsync(stoppingToken) ?? Task.CompletedTask);
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            _context.Logger.JobStopped();
        }
    }
}
