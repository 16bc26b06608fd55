using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Worker.Deletions;

/// <summary>
/// Passes the deletion of a connector or its offsets through the <see cref="DeletionGate"/>. Thread-safe.
/// </summary>
internal sealed class GatedConnects(IConnectApiProvider inner, DeletionGate gate) : IConnectApiProvider
{
    public IConnectApi For(ResourceKey connect) => new Api(inner.For(connect), connect, gate);

    private sealed class Api(IConnectApi inner, ResourceKey connect, DeletionGate gate) : DelegatingConnectApi(inner)
    {
        public override async Task ChangeOffsetsAsync(
            string name,
            IReadOnlyList<ConnectorOffset>? offsets,
            CancellationToken cancellationToken
        )
        {
            await gate.RequireConfirmationAsync(cancellationToken);
            await base.ChangeOffsetsAsync(name, offsets, cancellationToken);
        }

        public override async Task<bool> DeleteConnectorAsync(string name, CancellationToken cancellationToken)
        {
            await gate.RequireAsync(new Destruction(DestructibleType.Connector, name, connect), cancellationToken);
            return await base.DeleteConnectorAsync(name, cancellationToken);
        }
    }
}
