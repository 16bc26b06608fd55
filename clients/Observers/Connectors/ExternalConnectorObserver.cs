using GitOpsKafka.Core.Kinds.ExternalServices;

namespace GitOpsKafka.Clients.Observers.Connectors;

/// <summary>Observes the connectors of external Connect clusters.</summary>
internal sealed class ExternalConnectorObserver(IConnectApiProvider connects) : ConnectorObserver(connects)
{
    public override ResourceType ServerType => ResourceKinds.ExternalConnects;

    public override Task ProbeAsync(ResourceKey server, CancellationToken cancellationToken) =>
        Connects.For(server).ProbeAsync(cancellationToken);
}
