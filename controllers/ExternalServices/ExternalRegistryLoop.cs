using GitOpsKafka.Controllers.ExternalClusters;
using GitOpsKafka.Platform.Kinds.ExternalServices;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.ExternalServices;

/// <summary>Reports the connection of each ExternalSchemaRegistry in its status.</summary>
internal sealed class ExternalRegistryLoop(
    ConnectionChecks checks,
    ConnectionReporter reporter,
    IKafkaAdminProvider kafka
) : ILoop
{
    public Task RunAsync(CancellationToken cancellationToken) =>
        checks.RunAsync(
            ResourceKinds.ExternalRegistries,
            live =>
                reporter.CheckServiceAsync(
                    live,
                    key => kafka.ForRegistry(key).ProbeAsync(cancellationToken),
                    cancellationToken
                ),
            cancellationToken
        );
}
