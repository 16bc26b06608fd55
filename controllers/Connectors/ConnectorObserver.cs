using System.Collections.Immutable;
using GitOpsKafka.Controllers.Observation;
using GitOpsKafka.Platform.Kinds.Connect;
using GitOpsKafka.Platform.Kinds.Connectors;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Connectors;

/// <summary>Observes the connectors of Kafka Connect clusters, with one request for all connectors of each.</summary>
internal sealed class ConnectorObserver(IConnectApiProvider connects)
    : KindObserver<ImmutableSortedDictionary<string, ConnectorView>>
{
    public override ResourceType Type => ResourceKinds.Connectors;

    public override ResourceType ServerType => ResourceKinds.Connects;

    /// <summary>Returns the KafkaConnects that have a KafkaConnector.</summary>
    public override IEnumerable<ResourceKey> FindServers(ObservedState live) =>
        live.OfType(Type).Values.Select(ResourceKinds.ParentOf).OfType<ResourceKey>().Distinct();

    public override Task<ImmutableSortedDictionary<string, ConnectorView>> ObserveAsync(
        ResourceKey server,
        CancellationToken cancellationToken
    ) => connects.For(server).DescribeConnectorsAsync(cancellationToken);
}
