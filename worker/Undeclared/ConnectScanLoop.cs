using GitOpsKafka.Core.Kinds.ExternalServices;

namespace GitOpsKafka.Worker.Undeclared;

/// <summary>Reports the changes of the connectors on an external Connect cluster that have no KafkaConnector.</summary>
internal sealed class ConnectScanLoop(
    UndeclaredChangeScanner scanner,
    IConnectApiProvider connects,
    IOptions<WorkerOptions> options,
    TimeProvider time
) : ScanLoop(ResourceKinds.ExternalConnects, scanner, options, time)
{
    protected override InventoryReader Reader =>
        async (server, inventory, _, token) =>
            inventory.AddConnectors(await connects.For(server).DescribeConnectorsAsync(token));
}
