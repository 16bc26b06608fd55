using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Platform.Kinds.Backups;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Backups;

/// <summary>
/// Polls the KafkaBackups and KafkaRestores that this worker owns. Each resource has its own poll, so that a pod that
/// does not respond delays no other resource.
/// </summary>
internal sealed class BackupLoop(
    WatchCaches caches,
    WorkerAssignment assignment,
    BackupMonitor monitor,
    BackupPodClient client,
    TimeProvider time,
    ILogger<BackupLoop> logger
) : ILoop
{
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    private readonly Dictionary<ObjectKey, MonitorState> _states = [];
    private readonly MessageDeduplicator _failures = new(time);

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await caches.WaitForSyncAsync(cancellationToken);
        try
        {
            while (!cancellationToken.IsCancellationRequested)
            {
                StartPolls(cancellationToken);
                await Task.Delay(Interval, time, cancellationToken);
            }
        }
        finally
        {
            await Task.WhenAll(_states.Values.Select(state => state.Poll));
        }
    }

    private void StartPolls(CancellationToken cancellationToken)
    {
        var observed = ObservedState.Unknown with { Objects = caches.Observe() };
        var owned = observed
            .OfType(ResourceKinds.Backups)
            .Values.Where(live => !live.IsTerminating)
            .Concat(observed.OfType(ResourceKinds.Restores).Values.Where(IsRestoreMonitored))
            .Where(live => assignment.Owns(ResourceKinds.ResourceOf(live.Key)))
            .OrderBy(live => ResourceKinds.ResourceOf(live.Key))
            .ToList();

        foreach (var (key, state) in _states.Where(entry => entry.Value.Poll.IsCompleted).ToList())
        {
            if (owned.Exists(live => live.Uid == state.Uid))
                continue;
            _states.Remove(key);
            client.Remove(key);
        }

        foreach (var live in owned)
        {
            if (!_states.TryGetValue(live.Key, out var state))
                _states[live.Key] = state = new MonitorState(live.Uid);
            if (state.Poll.IsCompleted && state.Uid == live.Uid)
                state.Poll = PollAsync(live, state, observed, cancellationToken);
        }
    }

    private static bool IsRestoreMonitored(KubeObject live) => !live.IsTerminating || TeardownFinalizer.IsSetOn(live);

    /// <summary>Polls one resource. A failure is logged, and the next pass repeats the poll.</summary>
    private async Task PollAsync(
        KubeObject live,
        MonitorState state,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await monitor.PollAsync(live, state, observed, cancellationToken);
            _failures.Clear(live);
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // The process is stopping, and the next owner continues from the status.
        }
        catch (Exception failure) when (!cancellationToken.IsCancellationRequested)
        {
            if (_failures.IsNew(live, failure.Message))
                logger.BackupMonitorFailed(failure, ResourceKinds.ResourceOf(live.Key));
        }
    }
}
