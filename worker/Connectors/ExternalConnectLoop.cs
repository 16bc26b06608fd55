using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.ExternalServices;
using GitOpsKafka.Worker.Clusters.Health;
using GitOpsKafka.Worker.ExternalClusters;
using GitOpsKafka.Worker.ExternalServices;

namespace GitOpsKafka.Worker.Connectors;

/// <summary>Reports the connection of each ExternalKafkaConnect, and the tasks of its connectors.</summary>
internal sealed class ExternalConnectLoop(
    IOptions<HealthOptions> options,
    ConnectionReporter reporter,
    WatchCaches caches,
    IConnectApiProvider connects,
    ConnectorMonitor connectors
) : ServerCheckLoop(options, ResourceKinds.ExternalConnects)
{
    protected override async Task CheckAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var health = await ServiceChecks.ProbeAsync(item.Live, key => MonitorAsync(key, cancellationToken));
        var status = ExternalServiceStatus.Of<ExternalServiceStatus>(item.Live, health, reporter.Now);
        await reporter.ReportAsync(item.Live, status, cancellationToken);
    }

    private async Task MonitorAsync(ResourceKey connect, CancellationToken cancellationToken)
    {
        var api = connects.For(connect);

        // The monitor runs first, so that it also reports a failure in the status of each connector.
        await connectors.ReconcileAsync(connect, api, new ObservedState(caches.Observe()), cancellationToken);
        await api.ProbeAsync(cancellationToken);
    }
}
