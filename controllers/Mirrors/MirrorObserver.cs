using GitOpsKafka.Controllers.Observation;
using GitOpsKafka.Platform.Kinds.Connect;
using GitOpsKafka.Platform.Kinds.Mirrors;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Mirrors;

/// <summary>Observes the connectors of the KafkaConnects that run a mirror.</summary>
internal sealed class MirrorObserver(IConnectApiProvider connects) : KindObserver<MirrorConnectorViews>
{
    public override ResourceType Type => MirrorKind.Instance.Type;

    public override ResourceType ServerType => ResourceKinds.Connects;

    public override IEnumerable<ResourceKey> FindServers(ObservedState live) =>
        live.OfType(Type).Values.Select(ResourceKinds.ParentOf).OfType<ResourceKey>().Distinct();

    public override async Task<MirrorConnectorViews> ObserveAsync(
        ResourceKey server,
        CancellationToken cancellationToken
    ) => new(await connects.For(server).DescribeConnectorsAsync(cancellationToken));
}
