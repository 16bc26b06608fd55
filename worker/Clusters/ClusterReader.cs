using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Migration;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Worker.Operations;

namespace GitOpsKafka.Worker.Clusters;

/// <summary>
/// Observes a cluster directly from the servers, because a cache may lag behind this worker's own writes. Thread-safe.
/// </summary>
internal sealed class ClusterReader(
    IKubernetesApi kubernetes,
    IKafkaAdminProvider kafka,
    TimeProvider time,
    ILogger<ClusterReader> logger
)
{
    private readonly FailureLog _placementFailures = new("read the replica placement of", time, logger);

    /// <summary>Observes a KafkaCluster, its generated objects and its pods. It does not query Kafka.</summary>
    public async Task<ObservedState> ObserveClusterAsync(ObjectKey key, CancellationToken cancellationToken)
    {
        var types = ClusterRenderer.ObservedTypes;
        var selector = $"{MetadataKeys.Cluster}={key.Name}";
        var resourceTask = kubernetes.GetAsync(key, cancellationToken);
        var generated = await Task.WhenAll(
            types.Select(type => kubernetes.ListAsync(type, key.Namespace, selector, cancellationToken))
        );
        var observed = UncachedObserver.ToObservedState(
            [
                .. await resourceTask is { } live ? [live] : Enumerable.Empty<KubeObject>(),
                .. generated.SelectMany(list => list.Items),
            ],
            [key.Type, .. types]
        );
        return await OptionalObjects.AddAsync(kubernetes, observed, key.Namespace, selector, cancellationToken);
    }

    /// <summary>
    /// Like <see cref="ObserveClusterAsync"/>, with the records of the cluster's operations. They are read first.
    /// </summary>
    /// <param name="known">An earlier version of the cluster, for its UID; null if there is none.</param>
    public async Task<ObservedState> ObserveWithOperationsAsync(
        ObjectKey key,
        KubeObject? known,
        CancellationToken cancellationToken
    )
    {
        var records = known is null ? null : await OperationStore.ListAsync(kubernetes, known, cancellationToken);
        var observed = await ObserveClusterAsync(key, cancellationToken);
        var live = observed.Find(key);
        if (live is not null && live.Uid != known?.Uid)
            return await ObserveWithOperationsAsync(key, live, cancellationToken);
        if (records is null)
            return observed;

        observed = observed with { Objects = observed.Objects.SetItem(ResourceType.KafkaOperations, records) };
        if (live is null || !ReadableClusters.Contains(live))
            return observed;
        var requests = ResourceKinds
            .Get(KafkaCluster.KindName)
            .Operations.SelectMany(type => type.FindRequests(live, observed));
        return await OperationStore.AddEarlierAsync(kubernetes, requests, observed, cancellationToken);
    }

    /// <summary>Queries Kafka for the health of the quorum and of all partitions, including internal ones.</summary>
    public Task<Observed<KafkaHealthView>> ObserveHealthAsync(
        KafkaCluster cluster,
        ObservedState observed,
        CancellationToken cancellationToken
    ) => TryQueryAsync(() => QueryHealthAsync(cluster, observed, cancellationToken));

    /// <inheritdoc cref="ObserveHealthAsync"/>
    /// <exception cref="ServerApiException">No broker is reachable.</exception>
    public async Task<KafkaHealthView> QueryHealthAsync(
        KafkaCluster cluster,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var canBrokersForward = !cluster.MayHaveZooKeeperBrokers(observed);
        var health = await kafka.For(cluster.Key).DescribeHealthAsync(hasQuorum: canBrokersForward, cancellationToken);
        return canBrokersForward || MigrationEndpoints.ControllersOf(cluster, observed).IsEmpty
            ? health
            : health with
            {
                Quorum = await ObserveControllersAsync(cluster, observed, cancellationToken),
            };
    }

    /// <summary>
    /// Queries the controllers directly, because a broker in ZooKeeper mode does not forward that request.
    /// </summary>
    public Task<Observed<QuorumView>> ObserveControllersAsync(
        KafkaCluster cluster,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var controllers = MigrationEndpoints.ControllersOf(cluster, observed);
        return TryQueryAsync(() => kafka.For(cluster.Key).DescribeControllersAsync(controllers, cancellationToken));
    }

    /// <summary>Adds the placement of all replicas, or leaves it unknown and logs why the request failed.</summary>
    /// <param name="rates">The rates that were measured earlier; null if there are none.</param>
    public async Task<ObservedState> WithPlacementIfKnownAsync(
        ObservedState observed,
        ResourceKey cluster,
        ImmutableDictionary<PartitionId, long>? rates,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var view = await kafka.For(cluster).DescribePlacementAsync(cancellationToken);
            _placementFailures.Clear(cluster);
            return observed.WithView(cluster, view with { Rates = rates ?? view.Rates });
        }
        catch (ServerApiException exception)
        {
            _placementFailures.Report(cluster, exception);
            return observed;
        }
    }

    /// <summary>Adds the configuration of the running brokers.</summary>
    /// <exception cref="ServerApiException">The request to Kafka failed.</exception>
    public async Task<ObservedState> WithSettingsAsync(
        ObservedState observed,
        ResourceKey cluster,
        CancellationToken cancellationToken
    ) => observed.WithView(cluster, await kafka.For(cluster).DescribeBrokerConfigsAsync(cancellationToken));

    /// <summary>
    /// Adds the StorageClasses of the PVCs that need a larger storage request, if they exist and are readable.
    /// </summary>
    public async Task<ObservedState> WithStorageClassesAsync(
        ObservedState observed,
        ClusterEffect.ExpandVolumes expansion,
        CancellationToken cancellationToken
    )
    {
        var classes = ImmutableDictionary.CreateBuilder<ObjectKey, KubeObject>();
        foreach (
            var name in expansion
                .Pvcs.Where(pvc => pvc.NeedsResizeRequest)
                .Select(pvc => pvc.StorageClass)
                .OfType<string>()
                .Distinct(StringComparer.Ordinal)
        )
        {
            if (await FindStorageClassAsync(name, cancellationToken) is { } found)
                classes[found.Key] = found;
        }

        return observed with
        {
            Objects = observed.Objects.SetItem(ResourceType.StorageClasses, classes.ToImmutable()),
        };
    }

    /// <returns>Null if the StorageClass does not exist or is not readable.</returns>
    public async Task<KubeObject?> FindStorageClassAsync(string name, CancellationToken cancellationToken)
    {
        try
        {
            return await kubernetes.GetAsync(new ObjectKey(ResourceType.StorageClasses, "", name), cancellationToken);
        }
        catch (KubernetesApiException rejection) when (rejection.Status == System.Net.HttpStatusCode.Forbidden)
        {
            // StorageClasses are cluster-scoped, so the worker may lack permission to read them. Kubernetes then
            // rejects an unsupported expansion itself.
            return null;
        }
    }

    private static async Task<Observed<T>> TryQueryAsync<T>(Func<Task<T>> query)
    {
        try
        {
            return new Observed<T>.Known(await query());
        }
        catch (ServerApiException exception)
        {
            return new Observed<T>.Unknown(exception.Message);
        }
    }
}
