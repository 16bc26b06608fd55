using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connectors;

namespace GitOpsKafka.Clients.Observers.Connectors;

/// <summary>Observes the connectors of Kafka Connect clusters, with one request for all connectors of each.</summary>
internal class ConnectorObserver(IConnectApiProvider connects)
    : KindObserver<ImmutableSortedDictionary<string, ConnectorView>>
{
    public override ResourceType Type => ResourceKinds.Connectors;

    public override ResourceType ServerType => ResourceKinds.Connects;

    protected IConnectApiProvider Connects => connects;

    /// <summary>Returns the Connect clusters that have a KafkaConnector.</summary>
    public override IEnumerable<ResourceKey> FindServers(ObservedState live) =>
        FindParents(live).Where(server => server.Kind == ServerType.Kind).Distinct();

    public override Task<ChangePreview?> PreviewChangeAsync(
        ResourceKey server,
        Change change,
        PreviewContext context,
        CancellationToken cancellationToken
    ) => ConnectorPreview.OfAsync(connects.For(server), change, context, cancellationToken);

    public override Task<ImmutableSortedDictionary<string, ConnectorView>> ObserveAsync(
        ResourceKey server,
        CancellationToken cancellationToken
    ) => connects.For(server).DescribeConnectorsAsync(cancellationToken);
}
