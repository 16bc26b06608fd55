using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Sources;

namespace GitOpsKafka.Reconciler.Sources;

/// <summary>
/// Tracks every GitSource resource. It starts a run for a new GitSource, restarts the run when the spec changes, and
/// stops it when the GitSource is deleted, leaving the source's resources in place. While GitSources cannot be listed,
/// the last list applies. Runs are independent and never wait for each other.
/// </summary>
internal sealed class StoredSources(
    WatchCaches caches,
    GitSourceRunner runner,
    LoopSupervisor supervisor,
    TimeProvider time,
    ILogger<StoredSources> logger
)
{
    /// <summary>The delay before a failed run is restarted.</summary>
    private static readonly TimeSpan RestartDelay = TimeSpan.FromSeconds(30);

    private readonly Dictionary<ObjectKey, Run> _runs = [];

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await caches.WaitForSyncAsync(cancellationToken);
        var cache = caches.Of(ResourceKinds.Sources);
        using var shutdown = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        try
        {
            while (true)
            {
                var seenVersion = cache.Version;
                SyncRuns(cache.Snapshot, shutdown.Token);
                await cache.WaitForChangeAsync(seenVersion, cancellationToken);
            }
        }
        finally
        {
            await shutdown.CancelAsync();
            await Task.WhenAll(_runs.Values.Select(run => run.Completion));
            _runs.Clear();
        }
    }

    private void SyncRuns(ImmutableDictionary<ObjectKey, KubeObject> liveSources, CancellationToken stoppingToken)
    {
        foreach (var key in liveSources.Keys.Union(_runs.Keys).ToList())
        {
            var desired = liveSources.GetValueOrDefault(key) is { IsTerminating: false } live ? live : null;
            var run = _runs.GetValueOrDefault(key);
            if (run is { Source: null, Completion.IsCompleted: true })
                _runs.Remove(key);
            if (desired?.Uid == run?.Source?.Uid && desired?.Generation == run?.Source?.Generation)
                continue;
            run?.Cancellation.Cancel();
            var cancellation = new CancellationTokenSource();
            _runs[key] = new Run(
                desired,
                cancellation,
                TrackAsync(desired, run?.Completion ?? Task.CompletedTask, cancellation.Token, stoppingToken)
            );
        }
    }

    /// <summary>Tracks one GitSource until canceled. The task always completes successfully.</summary>
    /// <param name="source">Null if the GitSource was deleted.</param>
    /// <param name="previousRun">
    /// The run that this one replaces. It must finish first, because both would write the same status.
    /// </param>
    private async Task TrackAsync(
        KubeObject? source,
        Task previousRun,
        CancellationToken runToken,
        CancellationToken stoppingToken
    )
    {
        await previousRun;
        using var linkedCancellation = CancellationTokenSource.CreateLinkedTokenSource(runToken, stoppingToken);
        using var scope = logger.BeginScope("{Source}", source?.Key);
        var delay = TimeSpan.Zero;
        while (source is not null && !linkedCancellation.IsCancellationRequested)
        {
            try
            {
                await Task.Delay(delay, time, linkedCancellation.Token);
                await runner.RunAsync(source, stoppingToken, linkedCancellation.Token);
            }
            catch (OperationCanceledException) when (linkedCancellation.IsCancellationRequested)
            {
                // The run was stopped on request.
            }
            catch (Exception exception)
            {
                supervisor.ReportFailure($"{ResourceKinds.ResourceOf(source.Key)}", exception);
                delay = RestartDelay;
            }
        }
    }

    /// <param name="Source">The tracked version of the GitSource; null after its deletion.</param>
    private sealed record Run(KubeObject? Source, CancellationTokenSource Cancellation, Task Completion);
}
