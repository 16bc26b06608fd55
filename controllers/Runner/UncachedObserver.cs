using System.Collections.Immutable;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Rendering;
using GitOpsKafka.Platform.Kinds.Connect;
using GitOpsKafka.Platform.Kinds.Connect.Rendering;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Runner;

/// <summary>
/// Observes the live state of one resource directly from the servers, because a cache may lag behind this worker's own
/// writes. Thread-safe.
/// </summary>
internal sealed class UncachedObserver(IKubernetesApi kubernetes, IKafkaAdminProvider kafka)
{
    /// <summary>Observes a KafkaCluster, its generated objects and its pods. It does not query Kafka.</summary>
    public async Task<ObservedState> ObserveClusterAsync(ObjectKey key, CancellationToken cancellationToken)
    {
        var types = ClusterRenderer.ObservedTypes;
        var resourceTask = kubernetes.GetAsync(key, cancellationToken);
        var generated = await Task.WhenAll(
            types.Select(type =>
                kubernetes.ListAsync(type, key.Namespace, $"{MetadataKeys.Cluster}={key.Name}", cancellationToken)
            )
        );
        return ToObservedState(
            [
                .. await resourceTask is { } live ? [live] : Enumerable.Empty<KubeObject>(),
                .. generated.SelectMany(list => list.Items),
            ],
            [key.Type, .. types]
        );
    }

    /// <summary>Observes a KafkaConnect, the inputs of its workers and its generated objects.</summary>
    public async Task<ObservedState> ObserveConnectAsync(KafkaConnect connect, CancellationToken cancellationToken)
    {
        var keys = ConnectReferences.KeysOf(connect).Append(ResourceKinds.ObjectOf(connect.Key)).ToList();
        var resourcesTask = Task.WhenAll(keys.Select(key => kubernetes.GetAsync(key, cancellationToken)));
        var generated = await Task.WhenAll(
            ConnectRenderer.Types.Select(type =>
                kubernetes.ListAsync(
                    type,
                    connect.Metadata.Namespace,
                    $"{MetadataKeys.Cluster}={ConnectRenderer.LabelOf(connect.Metadata.Name)}",
                    cancellationToken
                )
            )
        );
        return ToObservedState(
            [.. (await resourcesTask).OfType<KubeObject>(), .. generated.SelectMany(list => list.Items)],
            [.. keys.Select(key => key.Type), .. ConnectRenderer.Types]
        );
    }

    /// <summary>
    /// Observes the Kubernetes object of a KafkaTopic, KafkaUser or KafkaConnector. Call <see cref="WithTopicAsync"/>
    /// or <see cref="WithUserAsync"/> to add the state in Kafka.
    /// </summary>
    public async Task<ObservedState> ObserveResourceAsync(ObjectKey key, CancellationToken cancellationToken) =>
        ToObservedState(await kubernetes.GetAsync(key, cancellationToken) is { } live ? [live] : [], [key.Type]);

    /// <returns>The live resource; null if it does not exist.</returns>
    public Task<KubeObject?> GetLiveAsync(ResourceKey key, CancellationToken cancellationToken) =>
        kubernetes.GetAsync(ResourceKinds.ObjectOf(key), cancellationToken);

    public async Task<bool> ExistsAsync(ResourceKey key, CancellationToken cancellationToken) =>
        await GetLiveAsync(key, cancellationToken) is not null;

    /// <summary>Returns whether the resource exists and is terminating.</summary>
    public async Task<bool> IsBeingDeletedAsync(ResourceKey key, CancellationToken cancellationToken) =>
        await GetLiveAsync(key, cancellationToken) is { IsTerminating: true };

    /// <summary>Adds the object that the API server returned for a write, which is as current as a new read.</summary>
    public static ObservedState WithObject(ObservedState observed, KubeObject written) =>
        observed with
        {
            Objects = observed.Objects.SetItem(
                written.Key.Type,
                observed.OfType(written.Key.Type).SetItem(written.Key, written)
            ),
        };

    /// <summary>Adds the state of one topic in Kafka.</summary>
    /// <exception cref="KafkaAdminException">The request to Kafka failed.</exception>
    public async Task<ObservedState> WithTopicAsync(
        ObservedState observed,
        ResourceKey cluster,
        string topic,
        CancellationToken cancellationToken
    ) => observed.WithView(cluster, await kafka.For(cluster).DescribeTopicsAsync([topic], cancellationToken));

    /// <summary>Adds the state of one user in Kafka.</summary>
    /// <exception cref="KafkaAdminException">The request to Kafka failed.</exception>
    public async Task<ObservedState> WithUserAsync(
        ObservedState observed,
        ResourceKey cluster,
        string user,
        CancellationToken cancellationToken
    ) => observed.WithView(cluster, await kafka.For(cluster).DescribeUsersAsync(user, cancellationToken));

    /// <summary>Queries Kafka for the health of the quorum and of all partitions, including internal ones.</summary>
    public async Task<Observed<KafkaHealthView>> ObserveHealthAsync(
        KafkaCluster cluster,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return new Observed<KafkaHealthView>.Known(
                await kafka
                    .For(cluster.Key)
                    .DescribeHealthAsync(hasQuorum: cluster.Spec.Zookeeper is null, cancellationToken)
            );
        }
        catch (KafkaAdminException exception)
        {
            return new Observed<KafkaHealthView>.Unknown(exception.Message);
        }
    }

    /// <summary>Adds the placement of all replicas, or leaves it unknown if Kafka does not respond.</summary>
    /// <param name="rates">The write rates that were measured earlier; null if there are none.</param>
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
            return observed.WithView(cluster, view with { WriteRates = rates ?? view.WriteRates });
        }
        catch (KafkaAdminException)
        {
            return observed;
        }
    }

    /// <summary>Adds the configuration of the running brokers.</summary>
    /// <exception cref="KafkaAdminException">The request to Kafka failed.</exception>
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

    private async Task<KubeObject?> FindStorageClassAsync(string name, CancellationToken cancellationToken)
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

    private static ObservedState ToObservedState(IEnumerable<KubeObject> objects, IEnumerable<ResourceType> types)
    {
        var byType = objects.ToLookup(found => found.Key.Type);
        return ObservedState.Unknown with
        {
            Objects = types.ToImmutableDictionary(
                type => type,
                type => byType[type].ToImmutableDictionary(found => found.Key)
            ),
        };
    }
}
