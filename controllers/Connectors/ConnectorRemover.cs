using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Connectors;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.Connectors;

/// <summary>
/// Deletes the connector of a terminating KafkaConnector from Kafka Connect. Its offsets are kept. Thread-safe.
/// </summary>
internal sealed class ConnectorRemover(
    IKubernetesApi kubernetes,
    UncachedObserver observer,
    IConnectApiProvider connects,
    StatusWriter status
) : ResourceRemover(kubernetes, observer)
{
    protected override Task RemoveFromClusterAsync(
        KubeObject live,
        ResourceKey cluster,
        CancellationToken cancellationToken
    ) =>
        connects
            .For(cluster)
            .DeleteConnectorAsync(live.At("spec", "connectorName")?.GetString() ?? live.Key.Name, cancellationToken);

    protected override Task ReportHealthAsync(KubeObject live, Health health, CancellationToken cancellationToken) =>
        status.WriteAsync(live, ConnectorStatus.Of(live, health, status.Now), cancellationToken);
}
