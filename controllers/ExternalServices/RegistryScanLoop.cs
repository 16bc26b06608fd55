using GitOpsKafka.Controllers.ExternalClusters.Undeclared;
using GitOpsKafka.Platform.Kinds.ExternalServices;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.ExternalServices;

/// <summary>Reports the subjects that are added to or removed from an external registry without a Schema.</summary>
internal sealed class RegistryScanLoop(ScanSchedule schedule, IKafkaAdminProvider kafka) : ILoop
{
    public Task RunAsync(CancellationToken cancellationToken) =>
        schedule.RunAsync(
            ResourceKinds.ExternalRegistries,
            async (server, inventory, _, token) =>
                inventory.AddSubjects(await kafka.ForRegistry(server).ListSubjectsAsync(token)),
            cancellationToken
        );
}
