using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Worker.Deletions;

namespace GitOpsKafka.Worker.Connectors;

/// <summary>
/// Deletes the connector of a terminating KafkaConnector from Kafka Connect. Its offsets are kept. Thread-safe.
/// </summary>
internal sealed class ConnectorRemovalLoop(
    IKubernetesApi kubernetes,
    UncachedObserver observer,
    IConnectApiProvider connects,
    StatusWriter status,
    TenantGuard tenants,
    IdentityGuard identities,
    PolicyReader policies,
    RecentRejections rejections,
    DelayRecorder delays
) : ServerRemovalLoop(ResourceKinds.Connectors, kubernetes, observer, delays)
{
    /// <summary>Returns the name of the connector, even if the rest of the resource cannot be parsed.</summary>
    public static string NameOf(KubeObject live) => live.At("spec", "connectorName")?.GetString() ?? live.Key.Name;

    protected override async Task<bool> MustRemoveAsync(
        KubeObject live,
        ResourceKey cluster,
        CancellationToken cancellationToken
    ) =>
        await tenants.FindReasonToKeepAsync(live, cancellationToken) is null
        && !await identities.IsHandedOverAsync(live, cancellationToken)
        && await policies.MayDeleteAsync(live, cancellationToken)
        && await base.MustRemoveAsync(live, cluster, cancellationToken);

    protected override Task RemoveFromClusterAsync(
        KubeObject live,
        ResourceKey cluster,
        CancellationToken cancellationToken
    )
    {
        Task DeleteAsync() => connects.For(cluster).DeleteConnectorAsync(NameOf(live), cancellationToken);
        return ServerPolicy.ForKindOf(cluster).BacksOffRejections
            ? rejections.RunAsync(live, DeleteAsync)
            : DeleteAsync();
    }

    protected override Task ReportHealthAsync(KubeObject live, Health health, CancellationToken cancellationToken) =>
        status.WriteAsync(live, ConnectorStatus.Of(live, health, status.Now), cancellationToken);
}
