using GitOpsKafka.Platform.Kinds.ExternalServices;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Observers.Connectors;

/// <summary>Observes the connectors of external Connect clusters.</summary>
internal sealed class ExternalConnectorObserver(IConnectApiProvider connects) : ConnectorObserver(connects)
{
    public override ResourceType ServerType => ResourceKinds.ExternalConnects;

    public override Task ProbeAsync(ResourceKey server, CancellationToken cancellationToken) =>
        Connects.For(server).ProbeAsync(cancellationToken);
}
