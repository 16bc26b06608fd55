using System.Collections.Immutable;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Connectors;
using GitOpsKafka.Platform.Kinds.Registries;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Cli.Observed;

/// <summary>
/// Reads once the live state that the reconciler watches: the GitOpsKafka resources in all namespaces, and the objects
/// that are generated for clusters.
/// </summary>
internal static class LiveStateReader
{
    /// <exception cref="KubernetesApiException">
    /// A resource type could not be listed. No partial result is returned.
    /// </exception>
    public static async Task<ObservedState> ObserveAsync(IKubernetesApi api, CancellationToken cancellationToken)
    {
        var lists = WatchScope.All(@namespace: null).Select(scope => ListAsync(api, scope, cancellationToken));
        return ObservedState.Unknown with
        {
            Objects = (await Task.WhenAll(lists)).ToImmutableDictionary(list => list.Type, list => list.Objects),
        };
    }

    /// <summary>Adds the topics, users and broker configuration of every live cluster that responds.</summary>
    /// <param name="onFailure">
    /// Called for each resource whose query fails. The state that it did not report stays unknown.
    /// </param>
    public static async Task<ObservedState> WithKafkaAsync(
        this ObservedState observed,
        IKafkaAdminProvider kafka,
        Action<ResourceKey, KafkaAdminException> onFailure,
        CancellationToken cancellationToken
    )
    {
        var topics = ImmutableDictionary.CreateBuilder<ResourceKey, ImmutableSortedDictionary<string, TopicView>>();
        var users = ImmutableDictionary.CreateBuilder<ResourceKey, ImmutableSortedDictionary<string, UserView>>();
        var settings = ImmutableDictionary.CreateBuilder<ResourceKey, ClusterSettingsView>();
        foreach (var cluster in observed.OfType(ResourceKinds.Clusters).Keys.Order().Select(ResourceKinds.ResourceOf))
        {
            try
            {
                topics[cluster] = await kafka.For(cluster).DescribeTopicsAsync(null, cancellationToken);
                users[cluster] = await kafka.For(cluster).DescribeUsersAsync(null, cancellationToken);
                settings[cluster] = await kafka.For(cluster).DescribeBrokerConfigsAsync(cancellationToken);
            }
            catch (KafkaAdminException failure)
            {
                onFailure(cluster, failure);
            }
        }

        return observed
            .WithViews(topics.ToImmutable())
            .WithViews(users.ToImmutable())
            .WithViews(settings.ToImmutable());
    }

    /// <summary>Adds the subjects of every live schema registry that responds.</summary>
    /// <inheritdoc cref="WithKafkaAsync"/>
    public static async Task<ObservedState> WithRegistriesAsync(
        this ObservedState observed,
        IKafkaAdminProvider kafka,
        Action<ResourceKey, KafkaAdminException> onFailure,
        CancellationToken cancellationToken
    )
    {
        foreach (
            var registry in observed.OfType(ResourceKinds.Registries).Keys.Order().Select(ResourceKinds.ResourceOf)
        )
        {
            try
            {
                observed = observed.WithView(
                    registry,
                    await kafka.ForRegistry(registry).DescribeAsync([], cancellationToken)
                );
            }
            catch (KafkaAdminException failure)
            {
                onFailure(registry, failure);
            }
        }

        return observed;
    }

    /// <summary>Adds the replica placement and sizes of every cluster in which the plan moves replicas.</summary>
    /// <inheritdoc cref="WithKafkaAsync"/>
    public static async Task<ObservedState> WithPlacementsAsync(
        this ObservedState observed,
        Plan plan,
        IKafkaAdminProvider kafka,
        Action<ResourceKey, KafkaAdminException> onFailure,
        CancellationToken cancellationToken
    )
    {
        foreach (
            var cluster in plan
                .Changes.SelectMany(change => change.Effects.Select(effect => ClusterWithMoves(change, effect)))
                .OfType<ResourceKey>()
                .Distinct()
        )
        {
            try
            {
                observed = observed.WithView(
                    cluster,
                    await kafka.For(cluster).DescribePlacementAsync(cancellationToken)
                );
            }
            catch (KafkaAdminException failure)
            {
                onFailure(cluster, failure);
            }
        }

        return observed;
    }

    /// <summary>Adds the connectors of every KafkaConnect that has KafkaConnectors and responds.</summary>
    /// <inheritdoc cref="WithKafkaAsync"/>
    public static async Task<ObservedState> WithConnectorsAsync(
        this ObservedState observed,
        IConnectApiProvider connects,
        Action<ResourceKey, KafkaAdminException> onFailure,
        CancellationToken cancellationToken
    )
    {
        foreach (
            var connect in observed
                .OfType(ResourceKinds.Connectors)
                .Values.Select(ResourceKinds.ParentOf)
                .OfType<ResourceKey>()
                .Distinct()
                .Order()
        )
        {
            try
            {
                observed = observed.WithView(
                    connect,
                    await connects.For(connect).DescribeConnectorsAsync(cancellationToken)
                );
            }
            catch (KafkaAdminException failure)
            {
                onFailure(connect, failure);
            }
        }

        return observed;
    }

    private static ResourceKey? ClusterWithMoves(Change change, Effect effect) =>
        effect switch
        {
            ClusterEffect.MovePartitions => change.Key,
            TopicEffect.ChangeReplication => ((KafkaTopic)change.Desired!.Value).ClusterKey,
            _ => null,
        };

    private static async Task<(ResourceType Type, ImmutableDictionary<ObjectKey, KubeObject> Objects)> ListAsync(
        IKubernetesApi api,
        WatchScope scope,
        CancellationToken cancellationToken
    )
    {
        var list = await api.ListAsync(scope.Type, scope.Namespace, scope.LabelSelector, cancellationToken);
        return (scope.Type, list.Items.ToImmutableDictionary(item => item.Key));
    }
}
