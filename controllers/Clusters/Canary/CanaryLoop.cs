using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Platform.Canary;
using GitOpsKafka.Platform.Kinds.Clusters.Monitoring;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Clusters.Canary;

/// <summary>
/// Runs the canary of each cluster that this worker owns, and removes the topic of a disabled canary. The clusters are
/// independent, so one that does not respond delays no other.
/// </summary>
internal sealed class CanaryLoop(
    WatchCaches caches,
    IKubernetesApi kubernetes,
    WorkerAssignment assignment,
    CanaryProber prober,
    CanaryTopicReconciler topics,
    LoopSupervisor supervisor,
    TimeProvider time
) : ILoop
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan ConfirmationInterval = TimeSpan.FromSeconds(5);

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await caches.WaitForSyncAsync(cancellationToken);
        var runs = new Dictionary<string, Run>(StringComparer.Ordinal);
        try
        {
            while (true)
            {
                await ReconcileAsync(runs, cancellationToken);
                await Task.Delay(Interval, time, cancellationToken);
            }
        }
        finally
        {
            foreach (var run in runs.Values)
                await run.Tasks.DisposeAsync();
        }
    }

    /// <param name="runs">The runs by the UID of their cluster.</param>
    private async Task ReconcileAsync(Dictionary<string, Run> runs, CancellationToken cancellationToken)
    {
        var owned = MonitoredClusters
            .Of(Observe())
            .Where(found => assignment.Owns(found.Cluster.Key))
            .OrderBy(found => found.Live.Uid, StringComparer.Ordinal)
            .ToList();
        foreach (var uid in runs.Keys.Except(owned.Select(found => found.Live.Uid), StringComparer.Ordinal).ToList())
            await StopAsync(runs, uid);
        foreach (var (live, cluster) in owned)
        {
            var settings = cluster.Canary();
            if (runs.TryGetValue(live.Uid, out var run) && run.Settings == settings)
                continue;
            await StopAsync(runs, live.Uid);
            runs[live.Uid] = new Run(settings, Start(live, settings, cancellationToken));
        }
    }

    private ConcurrentTasks Start(KubeObject live, CanarySettings? settings, CancellationToken cancellationToken)
    {
        var cluster = ResourceKinds.ResourceOf(live.Key);
        var tasks = new ConcurrentTasks(cancellationToken);
        if (settings is null)
        {
            Supervise(token => topics.RemoveAsync(cluster, FindTarget, ConfirmAsync, token));
        }
        else
        {
            Supervise(MaintainTopicAsync);
            Supervise(token => prober.RunAsync(cluster, settings, FindTarget, token));
        }

        return tasks;

        Task<bool> ConfirmAsync(CancellationToken token) =>
            IsConfirmedAsync(live, isEnabled: settings is not null, token);

        async Task MaintainTopicAsync(CancellationToken token)
        {
            while (!await ConfirmAsync(token))
                await Task.Delay(ConfirmationInterval, time, token);
            await topics.MaintainAsync(cluster, FindTarget, token);
        }

        void Supervise(Func<CancellationToken, Task> loop) =>
            tasks.Start(token => supervisor.RunAsync(nameof(CanaryLoop), loop, token));

        CanaryTarget? FindTarget()
        {
            var observed = Observe();
            return observed.Find(live.Key) is { IsTerminating: false } current && current.Uid == live.Uid
                ? MonitoredClusters.TryRead(current)?.ToCanaryTarget(current, observed)
                : null;
        }
    }

    /// <summary>Reads the cluster from the API server, so that an outdated cache creates or deletes no topic.</summary>
    private async Task<bool> IsConfirmedAsync(KubeObject cached, bool isEnabled, CancellationToken cancellationToken)
    {
        try
        {
            return await kubernetes.GetAsync(cached.Key, cancellationToken) is { } live
                && MonitoredClusters.TryRead(live) is { } cluster
                && (cluster.Canary() is not null) == isEnabled;
        }
        catch (KubernetesApiException)
        {
            // The watch caches log an outage of the API server, and the caller tries again.
            return false;
        }
    }

    private static async Task StopAsync(Dictionary<string, Run> runs, string uid)
    {
        if (runs.Remove(uid, out var run))
            await run.Tasks.DisposeAsync();
    }

    private ObservedState Observe() => ObservedState.Unknown with { Objects = caches.Observe() };

    /// <param name="Settings">Null if the canary is disabled.</param>
    private sealed record Run(CanarySettings? Settings, ConcurrentTasks Tasks);
}
