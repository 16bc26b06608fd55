using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Clusters.Health;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Controllers.ExternalClusters;

/// <summary>
/// Checks each external server that this worker owns, at the interval of the health checks and after its spec changes.
/// The checks run independently, so a server that does not respond delays no other. Thread-safe.
/// </summary>
internal sealed class ConnectionChecks(
    WatchCaches caches,
    WorkerAssignment assignment,
    IOptions<HealthOptions> options,
    TimeProvider time
)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    /// <summary>Returns whether the status belongs to the current spec.</summary>
    public static bool IsReported(KubeObject live) =>
        live.At("status", "observedGeneration")?.GetInt64() == live.Generation;

    /// <summary>Checks the resources of one kind until it is canceled.</summary>
    /// <param name="check">Connects to the server of a readable resource, and writes its status.</param>
    public Task RunAsync(ResourceType type, Func<KubeObject, Task> check, CancellationToken cancellationToken) =>
        RunAsync(type, options.Value.Interval, check, cancellationToken);

    /// <summary>Checks the resources of one kind at another interval, of at least a second.</summary>
    public async Task RunAsync(
        ResourceType type,
        TimeSpan interval,
        Func<KubeObject, Task> check,
        CancellationToken cancellationToken
    )
    {
        await caches.WaitForSyncAsync(cancellationToken);
        var cache = caches.Of(type);
        var checksByUid = new Dictionary<string, Check>(StringComparer.Ordinal);
        while (!cancellationToken.IsCancellationRequested)
        {
            var version = cache.Version;
            var servers = cache.Snapshot.Values.Where(IsChecked).OrderBy(live => live.Key).ToList();
            await CollectAsync(checksByUid, servers);
            var due = servers.Where(live => IsDue(live, checksByUid.GetValueOrDefault(live.Uid), interval));
            foreach (var live in due.Where(IsReadable))
                checksByUid[live.Uid] = new Check(time.GetTimestamp(), live.ResourceVersion, check(live));

            if (cache.Snapshot.IsEmpty)
                await cache.WaitForChangeAsync(version, cancellationToken);
            else
                await Task.Delay(PollInterval, time, cancellationToken);
        }
    }

    /// <summary>Throws the unexpected failure of a finished check, and drops the servers that are gone.</summary>
    private static async Task CollectAsync(Dictionary<string, Check> checksByUid, List<KubeObject> servers)
    {
        foreach (var (uid, check) in checksByUid.Where(entry => entry.Value.Completion.IsCompleted).ToList())
        {
            if (!servers.Exists(live => live.Uid == uid))
                checksByUid.Remove(uid);
            await check.Completion;
        }
    }

    private bool IsChecked(KubeObject live) =>
        !live.IsTerminating && assignment.Owns(ResourceKinds.ResourceOf(live.Key));

    private static bool IsReadable(KubeObject live) =>
        ResourceJson.TryRead(ResourceKinds.Get(live.Key.Type.Kind), live.Json, out _) is not null;

    /// <summary>The resource version also changes if a write of the status lost against another write.</summary>
    private bool IsDue(KubeObject live, Check? last, TimeSpan interval) =>
        last is null
        || (
            last.Completion.IsCompleted
            && (
                (!IsReported(live) && last.ResourceVersion != live.ResourceVersion)
                || time.GetElapsedTime(last.StartedAt) >= interval
            )
        );

    private sealed record Check(long StartedAt, string ResourceVersion, Task Completion);
}
