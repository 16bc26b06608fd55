using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Connectors;
using GitOpsKafka.Controllers.ExternalClusters;
using GitOpsKafka.Platform.Kinds.ExternalServices;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.ExternalServices;

/// <summary>Reports the connection of each ExternalKafkaConnect, and the tasks of its connectors.</summary>
internal sealed class ExternalConnectLoop(
    ConnectionChecks checks,
    ConnectionReporter reporter,
    WatchCaches caches,
    IConnectApiProvider connects,
    ConnectorMonitor connectors
) : ILoop
{
    public Task RunAsync(CancellationToken cancellationToken) =>
        checks.RunAsync(
            ResourceKinds.ExternalConnects,
            live => reporter.CheckServiceAsync(live, key => MonitorAsync(key, cancellationToken), cancellationToken),
            cancellationToken
        );

    private async Task MonitorAsync(ResourceKey connect, CancellationToken cancellationToken)
    {
        var api = connects.For(connect);

        // The monitor runs first, so that it also reports a failure in the status of each connector.
        await connectors.ReconcileAsync(connect, api, new ObservedState(caches.Observe()), cancellationToken);
        await api.ProbeAsync(cancellationToken);
    }
}
