using System.Runtime.CompilerServices;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Monitoring;
using GitOpsKafka.Core.Sla;
using GitOpsKafka.Queries.Clusters;
using GitOpsKafka.Queries.Live;
using GitOpsKafka.Queries.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Queries.Sla;

/// <summary>
/// Watches the ConfigMaps with the probe histories, in the namespaces in which clusters are watched. Thread-safe. Call
/// <see cref="RunAsync"/> only once.
/// </summary>
public sealed class SlaHistoryCache
{
    private readonly ConditionalWeakTable<KubeObject, SlaHistory> _parsed = [];
    private readonly WatchCaches _configMaps;
    private readonly bool _watchesClusters;

    public SlaHistoryCache(
        WatchCaches caches,
        IKubernetesApi api,
        LiveUpdates updates,
        TimeProvider time,
        ILoggerFactory loggers
    )
    {
        var clusters = caches.Find(ResourceKinds.Clusters);
        _watchesClusters = clusters is not null;
        var scope = new WatchScope(ResourceType.ConfigMaps, clusters?.Scope.Namespace, SlaHistoryConfigMap.Label);
        _configMaps = new WatchCaches([scope], api, time, new Random(), loggers);
        _configMaps.ObjectChanged += key =>
        {
            foreach (var kind in LiveClusters.KindNames)
                updates.Publish(kind, key.Namespace);
        };
    }

    private WatchCache Cache => _configMaps.Of(ResourceType.ConfigMaps);

    public Task RunAsync(CancellationToken cancellationToken) =>
        _watchesClusters ? _configMaps.RunAsync(cancellationToken) : Task.Delay(Timeout.Infinite, cancellationToken);

    /// <returns>Null if it is unknown, because the ConfigMaps have not been listed.</returns>
    internal SlaHistory? HistoryOf(ResourceEntry cluster)
    {
        var isSynced = Cache.IsSynced;
        if (Cache.Snapshot.GetValueOrDefault(SlaHistoryConfigMap.KeyOf(cluster.Key)) is not { } configMap)
            return isSynced ? SlaHistory.Empty : null;
        var uid = cluster.Live.Uid;
        return configMap.IsOwnedBy(uid)
            ? _parsed.GetValue(configMap, stored => SlaHistoryConfigMap.Read(stored, uid))
            : SlaHistory.Empty;
    }

    /// <summary>Returns why the history of a cluster is missing or outdated, or null if it is current.</summary>
    internal DataSourceProblem? ProblemOf(ResourceEntry cluster)
    {
        const string Source = "Canary measurements";
        if (HistoryOf(cluster) is null)
        {
            return new DataSourceProblem(Source, "The console has not been able to read them yet.")
            {
                Remedy = "If this persists, grant the list and watch verbs on configmaps in this namespace.",
            };
        }
        if (Cache is not { IsSynced: true, IsStale: true })
            return null;
        return new DataSourceProblem(Source, "The API server is not responding.")
        {
            LastUpdatedAt = Cache.LastSyncedAt,
        };
    }
}
