using GitOpsKafka.Core.Kinds.Undeclared;

namespace GitOpsKafka.Worker.Undeclared;

/// <summary>Reads the objects of an external server into an inventory.</summary>
/// <param name="known">The topics from the baseline. A listing may hide some of them.</param>
/// <exception cref="ServerApiException">A read failed. The parts that were added before are valid.</exception>
internal delegate Task InventoryReader(
    ResourceKey server,
    Inventory inventory,
    IEnumerable<string> known,
    CancellationToken cancellationToken
);
