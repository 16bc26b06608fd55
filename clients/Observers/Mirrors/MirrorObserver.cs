using GitOpsKafka.Clients.Observers.Connectors;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Mirrors;

namespace GitOpsKafka.Clients.Observers.Mirrors;

/// <summary>Observes the connectors of the KafkaConnects that run a mirror.</summary>
internal sealed class MirrorObserver(IConnectApiProvider connects) : KindObserver<MirrorConnectorViews>
{
    public override ResourceType Type => MirrorKind.Instance.Type;

    public override ResourceType ServerType => ResourceKinds.Connects;

    public override IEnumerable<ResourceKey> FindServers(ObservedState live) => FindParents(live).Distinct();

    /// <summary>The connectors of a new mirror are not planned until a worker has created its Secret.</summary>
    public override Task<ChangePreview?> PreviewChangeAsync(
        ResourceKey server,
        Change change,
        PreviewContext context,
        CancellationToken cancellationToken
    ) =>
        MirrorStatus.Read(context.Observed.Find(ResourceKinds.ObjectOf(change.Key))).Connection is null
            ? Task.FromResult<ChangePreview?>(null)
            : ConnectorPreview.OfAsync(connects.For(server), change, context, cancellationToken);

    public override async Task<MirrorConnectorViews> ObserveAsync(
        ResourceKey server,
        CancellationToken cancellationToken
    ) => new(await connects.For(server).DescribeConnectorsAsync(cancellationToken));
}
