using GitOpsKafka.Controllers.ExternalClusters.Undeclared;
using GitOpsKafka.Platform.Kinds.ExternalServices;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.ExternalServices;

/// <summary>Reports the changes of the connectors on an external Connect cluster that have no KafkaConnector.</summary>
internal sealed class ConnectScanLoop(ScanSchedule schedule, IConnectApiProvider connects) : ILoop
{
    public Task RunAsync(CancellationToken cancellationToken) =>
        schedule.RunAsync(
            ResourceKinds.ExternalConnects,
            async (server, inventory, _, token) =>
                inventory.AddConnectors(await connects.For(server).DescribeConnectorsAsync(token)),
            cancellationToken
        );
}
