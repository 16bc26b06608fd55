using GitOpsKafka.Core.Kinds.Undeclared;

namespace GitOpsKafka.Worker.Undeclared;

/// <summary>
/// Stores the baseline of an external server and publishes its changes. The changes are saved together with the new
/// baseline, and removed after they are published. A failed save therefore publishes nothing, and a crash loses
/// nothing. Every method throws <see cref="KubernetesApiException"/> if a request fails. Thread-safe.
/// </summary>
internal sealed class BaselineStore(IKubernetesApi kubernetes, IEventPublisher publisher)
{
    private static readonly ApplyOptions Apply = new(MetadataKeys.FieldManager);

    /// <summary>The version of each ConfigMap whose changes were published, but could not be removed from it.</summary>
    private readonly ConcurrentDictionary<ObjectKey, string> _published = new();

    /// <summary>Reads the baseline, after publishing the changes that an interrupted scan has left behind.</summary>
    public async Task<StoredBaseline> LoadAsync(
        KubeObject server,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var configMap = await kubernetes.GetAsync(BaselineConfigMap.KeyOf(server.Key), cancellationToken);
        if (configMap is null)
            return new StoredBaseline(null, null);
        try
        {
            configMap = await PublishPendingAsync(server, configMap, observed, cancellationToken);
            var text = BaselineConfigMap.ValueOf(configMap, server, BaselineConfigMap.BaselineKey);
            return new StoredBaseline(configMap, BaselineConfigMap.ReadBaseline(text));
        }
        catch (InvalidDataException damage)
        {
            return new StoredBaseline(configMap, null, damage.Message);
        }
    }

    /// <summary>Saves the next baseline if it differs, and publishes the changes.</summary>
    /// <exception cref="InvalidDataException">The baseline is too large.</exception>
    public async Task SaveAsync(
        KubeObject server,
        StoredBaseline stored,
        BaselineComparison comparison,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var baseline = BaselineConfigMap.Encode(comparison.Next);
        var previous = BaselineConfigMap.ValueOf(stored.ConfigMap, server, BaselineConfigMap.BaselineKey);
        if (baseline == previous && stored.Damage is null)
            return;

        var pending = comparison.Changes.Count == 0 ? "" : BaselineConfigMap.Encode(comparison.Changes);
        var desired = BaselineConfigMap.Render(server, baseline, pending, stored.ConfigMap);
        // Both requests fail with a conflict if another worker has written since the read.
        if (stored.ConfigMap is null)
        {
            await kubernetes.CreateAsync(desired, cancellationToken);
            return;
        }

        var saved = await kubernetes.ApplyAsync(desired, Apply, cancellationToken);
        await PublishPendingAsync(server, saved, observed, cancellationToken);
    }

    /// <summary>Deletes the baseline, so that the next scan starts with a new one.</summary>
    public async Task DeleteAsync(KubeObject server, StoredBaseline stored, CancellationToken cancellationToken)
    {
        if (stored.ConfigMap is { } configMap && configMap.IsOwnedBy(server.Uid))
            await kubernetes.DeleteAsync(configMap.Key, configMap.Uid, cancellationToken);
    }

    /// <returns>The ConfigMap without pending changes.</returns>
    private async Task<KubeObject> PublishPendingAsync(
        KubeObject server,
        KubeObject configMap,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var pending = BaselineConfigMap.ValueOf(configMap, server, BaselineConfigMap.PendingKey);
        if (pending.Length == 0)
            return configMap;

        // The version determines the event ids, so an event that is published again after a crash has the same id.
        var version = $"{configMap.Uid}@{configMap.ResourceVersion}";
        if (_published.GetValueOrDefault(configMap.Key) != version)
        {
            var key = ResourceKinds.ResourceOf(server.Key);
            PlatformEvent[] events =
            [
                .. BaselineConfigMap
                    .ReadPending(pending)
                    .SelectMany((change, index) => change.ToEvents(key, $"{version}/{index}", observed)),
            ];
            await publisher.PublishAsync(events, cancellationToken);
            _published[configMap.Key] = version;
        }

        var baseline = BaselineConfigMap.ValueOf(configMap, server, BaselineConfigMap.BaselineKey);
        var desired = BaselineConfigMap.Render(server, baseline, pending: "", configMap);
        var cleared = await kubernetes.ApplyAsync(desired, Apply, cancellationToken);
        _published.TryRemove(configMap.Key, out _);
        return cleared;
    }
}
