using System.Collections.Immutable;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Caches the topics, users and configuration that each Kafka cluster last reported.
/// <see cref="ClusterReportCache{T}"/> defines how long the reports on topics and users are valid. A configuration
/// report is valid only until the live KafkaCluster or its status changes. Thread-safe, except that only one
/// <see cref="RefreshAsync"/> may run at a time.
/// </summary>
internal sealed class KafkaViewCache(IKafkaAdminProvider kafka, ILogger<KafkaViewCache> logger)
{
    private readonly ClusterPoller _poller = new(logger);
    private readonly ClusterReportCache<ImmutableSortedDictionary<string, TopicView>> _topics = new(
        ChangedKafkaResources.ClustersOf
    );
    private readonly ClusterReportCache<ImmutableSortedDictionary<string, UserView>> _users = new(
        ChangedKafkaResources.ClustersOf
    );
    private readonly ClusterReportCache<ClusterSettingsView> _settings = new(ChangedClusters);

    /// <summary>The cached reports of the schema registries.</summary>
    public RegistryViewCache Registries { get; } = new(kafka, logger);

    /// <param name="live">The current live KafkaTopics.</param>
    /// <inheritdoc cref="ClusterReportCache{T}.GetCurrent"/>
    public ImmutableDictionary<ResourceKey, ImmutableSortedDictionary<string, TopicView>> Topics(
        ImmutableDictionary<ObjectKey, KubeObject> live
    ) => _topics.GetCurrent(live);

    /// <param name="live">The current live KafkaUsers.</param>
    /// <inheritdoc cref="ClusterReportCache{T}.GetCurrent"/>
    public ImmutableDictionary<ResourceKey, ImmutableSortedDictionary<string, UserView>> Users(
        ImmutableDictionary<ObjectKey, KubeObject> live
    ) => _users.GetCurrent(live);

    /// <param name="live">The current live KafkaClusters.</param>
    /// <inheritdoc cref="ClusterReportCache{T}.GetCurrent"/>
    public ImmutableDictionary<ResourceKey, ClusterSettingsView> Settings(
        ImmutableDictionary<ObjectKey, KubeObject> live
    ) => _settings.GetCurrent(live);

    /// <inheritdoc cref="ClusterReportCache{T}.Invalidate"/>
    public void Invalidate(IReadOnlyCollection<ResourceKey> clusters)
    {
        Registries.Invalidate(clusters);
        _settings.Invalidate(clusters);
        _users.Invalidate(clusters);
        _topics.Invalidate(clusters);
    }

    /// <summary>
    /// Queries every cluster that is not terminating. The state of a cluster that does not respond stays unknown.
    /// </summary>
    /// <param name="clusters">The live KafkaClusters.</param>
    /// <param name="topics">The live KafkaTopics.</param>
    /// <param name="users">The live KafkaUsers. Only clusters that have a KafkaUser are queried for users.</param>
    public async Task RefreshAsync(
        ImmutableDictionary<ObjectKey, KubeObject> clusters,
        ImmutableDictionary<ObjectKey, KubeObject> topics,
        ImmutableDictionary<ObjectKey, KubeObject> users,
        CancellationToken cancellationToken
    )
    {
        _settings.BeginRefresh();
        _users.BeginRefresh();
        _topics.BeginRefresh();
        var clustersWithUsers = users.Values.Select(ResourceKinds.ParentOf).ToHashSet();
        await _poller.QueryAllAsync(
            clusters
                .Values.Where(cluster => !cluster.IsTerminating)
                .Select(cluster => ResourceKinds.ResourceOf(cluster.Key)),
            async cluster =>
            {
                _topics.Add(cluster, await kafka.For(cluster).DescribeTopicsAsync(null, cancellationToken));
                if (clustersWithUsers.Contains(cluster))
                    _users.Add(cluster, await kafka.For(cluster).DescribeUsersAsync(null, cancellationToken));
                // The configuration comes last, because it needs a response from every broker.
                _settings.Add(cluster, await kafka.For(cluster).DescribeBrokerConfigsAsync(cancellationToken));
            }
        );
        _settings.EndRefresh(clusters);
        _users.EndRefresh(users);
        _topics.EndRefresh(topics);
    }

    private static IEnumerable<ResourceKey> ChangedClusters(
        ImmutableDictionary<ObjectKey, KubeObject> before,
        ImmutableDictionary<ObjectKey, KubeObject> after
    ) =>
        before
            .Where(entry => !ReferenceEquals(entry.Value, after.GetValueOrDefault(entry.Key)))
            .Select(entry => ResourceKinds.ResourceOf(entry.Key));
}
