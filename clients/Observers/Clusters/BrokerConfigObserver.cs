using GitOpsKafka.Core.Kinds.Clusters;

namespace GitOpsKafka.Clients.Observers.Clusters;

/// <summary>Observes the configuration of the running brokers of Kafka clusters.</summary>
internal sealed class BrokerConfigObserver(IKafkaAdminProvider kafka) : KindObserver<ClusterSettingsView>
{
    public override ResourceType Type => ResourceKinds.Clusters;

    public override ResourceType ServerType => ResourceKinds.Clusters;

    public override Task<ClusterSettingsView> ObserveAsync(ResourceKey server, CancellationToken cancellationToken) =>
        kafka.For(server).DescribeBrokerConfigsAsync(cancellationToken);

    public override Task ProbeAsync(ResourceKey server, CancellationToken cancellationToken) =>
        kafka.For(server).DescribeClusterAsync(cancellationToken);

    public override Task<ObservedState> AddPreviewStateAsync(
        ObservedState observed,
        Change change,
        CancellationToken cancellationToken
    ) =>
        change.Effects.Any(ClusterEffect.NeedsPlacement)
            ? AddPlacementAsync(kafka, observed, change.Key, cancellationToken)
            : Task.FromResult(observed);

    /// <summary>Adds the placement and sizes of a cluster's replicas, unless they have already been read.</summary>
    public static async Task<ObservedState> AddPlacementAsync(
        IKafkaAdminProvider kafka,
        ObservedState observed,
        ResourceKey cluster,
        CancellationToken cancellationToken
    )
    {
        if (observed.Placements.ContainsKey(cluster))
            return observed;
        var placement = await kafka.For(cluster).DescribePlacementAsync(cancellationToken);
        return observed.WithView(cluster, placement);
    }
}
