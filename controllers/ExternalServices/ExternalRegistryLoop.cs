using GitOpsKafka.Controllers.Clusters.Health;
using GitOpsKafka.Controllers.ExternalClusters;
using GitOpsKafka.Controllers.Scheduling;
using GitOpsKafka.Platform.Kinds.ExternalServices;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Controllers.ExternalServices;

/// <summary>Reports the connection of each ExternalSchemaRegistry in its status.</summary>
internal sealed class ExternalRegistryLoop(
    IOptions<HealthOptions> options,
    ConnectionReporter reporter,
    IKafkaAdminProvider kafka
) : ServerCheckLoop(options, ResourceKinds.ExternalRegistries)
{
    protected override Task CheckAsync(WorkItem item, CancellationToken cancellationToken) =>
        reporter.CheckServiceAsync(
            item.Live,
            key => kafka.ForRegistry(key).ProbeAsync(cancellationToken),
            cancellationToken
        );
}
