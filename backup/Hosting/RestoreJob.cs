using System.Threading.Channels;
using GitOpsKafka.Backup.Restore;

namespace GitOpsKafka.Backup.Hosting;

/// <summary>The job of a restore pod. It keeps its report after the restore ends, and can still cancel it.</summary>
internal sealed class RestoreJob : IJob, IDisposable
{
    /// <summary>The pause between attempts. The worker repeats its request until the fence is removed.</summary>
    private static readonly TimeSpan CancelPause = TimeSpan.FromSeconds(5);

    private readonly RestoreRunner _runner;
    private readonly JobContext _context;
    private readonly TaskCompletionSource _synced = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Channel<bool> _cancelRequests = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite }
    );
    private volatile IReadOnlyList<DeclaredTopic> _declaredTopics = [];

    public RestoreJob(RestoreSettings settings, JobContext context)
    {
        _context = context;
        _runner = new RestoreRunner(
            context.Storage.OpenForRestoreAsync,
            context.Kafka,
            settings,
            context.Time,
            context.Logger
        )
        {
            ReadDeclaredTopics = _ => Task.FromResult(_declaredTopics),
        };
    }

    public JobReport Report => _runner.Report;

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        // Only the worker knows the KafkaTopics, the current limits, and whether the restore is paused.
        await _synced.Task.WaitAsync(cancellationToken);
        await _context.WaitForLimitsAsync(cancellationToken);
        await Task.WhenAll(_runner.RunAsync(cancellationToken), ServeCancelRequestsAsync(cancellationToken));
    }

    public JobReport Sync(SyncRequest request)
    {
        if (request.Cancel)
            _cancelRequests.Writer.TryWrite(true);
        _declaredTopics = request.DeclaredTopics ?? _declaredTopics;
        _runner.Pause = request.Pause;
        _synced.TrySetResult();
        return Report;
    }

    public void Dispose() => _runner.Dispose();

    private async Task ServeCancelRequestsAsync(CancellationToken cancellationToken)
    {
        while (await _cancelRequests.Reader.ReadAsync(cancellationToken))
        {
            await _runner.CancelAsync(cancellationToken);
            await Task.Delay(CancelPause, _context.Time, cancellationToken);
        }
    }
}
