using GitOpsKafka.Backup.Kafka;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Backup.Hosting;

/// <summary>The job of this process and its clients. Thread-safe.</summary>
internal sealed class JobContext : IDisposable
{
    private readonly TaskCompletionSource _limitsReceived = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <exception cref="OptionsValidationException">The job file is unreadable or invalid.</exception>
    public JobContext(IOptions<JobOptions> options, TimeProvider time, ILoggerFactory loggers)
    {
        Job = JobFile.Read(options.Value.File);
        Shard = JobFile.FindShard(Job, options.Value.Shard, Environment.MachineName);
        Time = time;
        Logger = loggers.CreateLogger("GitOpsKafka.Backup");
        Token = new ApiToken(Job.TokenFile);
        Storage = new JobStorage(Job, time);
        try
        {
            Kafka = ClusterClientFactory.Create(Job.Kafka, time);
        }
        catch (BackupException failure)
        {
            throw JobFile.Invalid([$"{options.Value.File}: {failure.Message}"]);
        }
    }

    public BackupJob Job { get; }

    /// <summary>The index of this process among the shards. Shard 0 runs the <see cref="IJob"/>.</summary>
    public int Shard { get; }

    public TimeProvider Time { get; }

    public ILogger Logger { get; }

    public ApiToken Token { get; }

    public JobStorage Storage { get; }

    public ClusterClient Kafka { get; }

    /// <summary>Applies the <see cref="SyncRequest.External"/> of a request. A read-only job stays read-only.</summary>
    public void UpdateLimits(ExternalTarget? current)
    {
        if (current is null || Job.Kafka.External is not { } rendered)
            return;
        Kafka.External = current with { IsReadOnly = current.IsReadOnly || rendered.IsReadOnly };
        _limitsReceived.TrySetResult();
    }

    /// <summary>Waits until the worker has sent the limits, because a pod can restart with outdated ones.</summary>
    public Task WaitForLimitsAsync(CancellationToken cancellationToken) =>
        Job.Kafka.External is null ? Task.CompletedTask : _limitsReceived.Task.WaitAsync(cancellationToken);

    public void Dispose()
    {
        Kafka.Dispose();
        Storage.Dispose();
    }
}
