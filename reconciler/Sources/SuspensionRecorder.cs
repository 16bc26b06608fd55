using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Sources;

namespace GitOpsKafka.Reconciler.Sources;

/// <summary>
/// Records in the audit log when a resource or a source is suspended or resumed. After a restart, it publishes each
/// active suspension again with the same event id.
/// </summary>
internal sealed class SuspensionRecorder(
    WatchCaches caches,
    IDesiredSource ownSource,
    IEventPublisher publisher,
    TimeProvider time
)
{
    /// <summary>The delay that combines a burst of changes into one scan.</summary>
    private static readonly TimeSpan ScanDelay = TimeSpan.FromSeconds(1);

    /// <summary>The start of each suspension that has been published.</summary>
    private readonly Dictionary<ResourceKey, DateTimeOffset> _published = [];
    private readonly Dictionary<ObjectKey, KubeObject> _suspended = [];
    private ObservedState _scanned = ObservedState.Unknown;

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await caches.WaitForSyncAsync(cancellationToken);
        while (true)
        {
            var seenVersion = caches.Version;
            await RecordAsync(cancellationToken);
            await caches.WaitForChangeAsync(seenVersion, cancellationToken);
            await Task.Delay(ScanDelay, time, cancellationToken);
        }
    }

    private async Task RecordAsync(CancellationToken cancellationToken)
    {
        var observed = new ObservedState(caches.Observe());
        foreach (var (key, _, live) in observed.ChangesSince(_scanned))
        {
            if (live is not null && key.Type.Group == ResourceKinds.Group && Suspension.IsActive(live))
                _suspended[key] = live;
            else
                _suspended.Remove(key);
        }
        _scanned = observed;

        var ownRepository = FindOwnRepository();
        var suspended = _suspended
            .Values.Concat(ownRepository is null ? [] : [ownRepository])
            .Where(Suspension.IsActive)
            .DistinctBy(live => live.Key)
            .ToDictionary(live => ResourceKinds.ResourceOf(live.Key));
        foreach (var (key, live) in suspended.Where(entry => !_published.ContainsKey(entry.Key)))
        {
            var since = Suspension.Since(live) ?? time.GetUtcNow();
            var started = new PlatformEvent.ReconciliationSuspended(key, Suspension.ManagersOf(live), since);
            await publisher.PublishAsync([started], cancellationToken);
            _published[key] = since;
        }

        foreach (var (key, since) in _published.Where(entry => !suspended.ContainsKey(entry.Key)).ToList())
        {
            // A deleted resource is not resumed. The own repository is, because it outlives its ConfigMap.
            var objectKey = ResourceKinds.ObjectOf(key);
            if (key == ownSource.Key || caches.Of(objectKey.Type).Snapshot.ContainsKey(objectKey))
                await publisher.PublishAsync([new PlatformEvent.ReconciliationResumed(key, since)], cancellationToken);
            _published.Remove(key);
        }
    }

    private KubeObject? FindOwnRepository()
    {
        var source = ownSource.Key;
        var configMaps = caches.Of(ResourceType.ConfigMaps).Snapshot;
        return
            configMaps.GetValueOrDefault(RepositoryConfigMap.KeyIn(source.Namespace)) is { } configMap
            && RepositoryConfigMap.SourceNameOf(configMap) == source.Name
            ? OwnRepository.ToSource(configMap, source.Name)
            : null;
    }
}
