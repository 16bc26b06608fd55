using System.Collections.Immutable;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Caches the connectors that each KafkaConnect last reported, using one request for all its connectors.
/// <see cref="ClusterReportCache{T}"/> defines how long a report is valid. Thread-safe, except that only one
/// <see cref="RefreshAsync"/> may run at a time.
/// </summary>
internal sealed class ConnectViewCache(IConnectApiProvider connects, ILogger<ConnectViewCache> logger)
{
    private readonly ClusterPoller _poller = new(logger);
    private readonly ClusterReportCache<ImmutableSortedDictionary<string, ConnectorView>> _connectors = new(
        ChangedKafkaResources.ClustersOf
    );

    /// <param name="liveConnectors">The current live KafkaConnectors.</param>
    /// <inheritdoc cref="ClusterReportCache{T}.GetCurrent"/>
    public ImmutableDictionary<ResourceKey, ImmutableSortedDictionary<string, ConnectorView>> Connectors(
        ImmutableDictionary<ObjectKey, KubeObject> liveConnectors
    ) => _connectors.GetCurrent(liveConnectors);

    /// <inheritdoc cref="ClusterReportCache{T}.Invalidate"/>
    public void Invalidate(IReadOnlyCollection<ResourceKey> connectClusters) => _connectors.Invalidate(connectClusters);

    /// <summary>
    /// Queries every KafkaConnect that has connectors. The state of one that does not respond stays unknown.
    /// </summary>
    /// <param name="connectClusters">The live KafkaConnects.</param>
    /// <param name="liveConnectors">The live KafkaConnectors.</param>
    public async Task RefreshAsync(
        ImmutableDictionary<ObjectKey, KubeObject> connectClusters,
        ImmutableDictionary<ObjectKey, KubeObject> liveConnectors,
        CancellationToken cancellationToken
    )
    {
        _connectors.BeginRefresh();
        var targets = liveConnectors
            .Values.Select(ResourceKinds.ParentOf)
            .OfType<ResourceKey>()
            .Distinct()
            .Where(connect =>
                connectClusters.GetValueOrDefault(ResourceKinds.ObjectOf(connect)) is { IsTerminating: false }
            );
        await _poller.QueryAllAsync(targets, async connect =>
            _connectors.Add(connect, await connects.For(connect).DescribeConnectorsAsync(cancellationToken))
        );
        _connectors.EndRefresh(liveConnectors);
    }
}
