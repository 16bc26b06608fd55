using GitOpsKafka.Core.Kinds.ExternalServices;

namespace GitOpsKafka.Worker.Undeclared;

/// <summary>Reports the subjects that are added to or removed from an external registry without a Schema.</summary>
internal sealed class RegistryScanLoop(
    UndeclaredChangeScanner scanner,
    IKafkaAdminProvider kafka,
    IOptions<WorkerOptions> options,
    TimeProvider time
) : ScanLoop(ResourceKinds.ExternalRegistries, scanner, options, time)
{
    protected override InventoryReader Reader =>
        async (server, inventory, _, token) =>
            inventory.AddSubjects(await kafka.ForRegistry(server).ListSubjectsAsync(token));
}
