using GitOpsKafka.Clients.Kubernetes.Watching;

namespace GitOpsKafka.Tests.Unit.Ui;

internal static class WatchCachesExtensions
{
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(60);

    /// <summary>Waits until the caches have this version of the object.</summary>
    public static async Task WaitForAsync(this WatchCaches caches, KubeObject live)
    {
        var cache = caches.Of(live.Key.Type);
        var version = cache.Version;
        while (cache.Snapshot.GetValueOrDefault(live.Key)?.ResourceVersion != live.ResourceVersion)
            version = await cache.WaitForChangeAsync(version, default).WaitAsync(Deadline);
    }
}
