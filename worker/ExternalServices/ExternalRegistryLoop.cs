using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Core.Kinds.ExternalServices;
using GitOpsKafka.Worker.Approvals;
using GitOpsKafka.Worker.Clusters.Health;
using GitOpsKafka.Worker.ExternalClusters;

namespace GitOpsKafka.Worker.ExternalServices;

/// <summary>Reports the connection and the highest IDs of each ExternalSchemaRegistry in its status.</summary>
internal sealed class ExternalRegistryLoop(
    IOptions<HealthOptions> options,
    ConnectionReporter reporter,
    IKafkaAdminProvider kafka,
    ReceivedApprovals approvals
) : ServerCheckLoop(options, ResourceKinds.ExternalRegistries)
{
    protected override async Task CheckAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var health = await ServiceChecks.ProbeAsync(item.Live, key =>
            kafka.ForRegistry(key).ProbeAsync(cancellationToken)
        );
        var status = ExternalServiceStatus.Of<ExternalRegistryStatus>(item.Live, health, reporter.Now) with
        {
            HighestIds = HighestSchemaId.Retain(item.Live, item.Observed),
            AcceptedIdLosses = IdLossAcceptances.Of(
                item.Live,
                approvals.Find(ResourceKinds.ResourceOf(item.Live.Key), Approval.Of(item.Live))
            ),
        };
        await reporter.ReportAsync(item.Live, status, cancellationToken);
    }
}
