namespace GitOpsKafka.Worker.Runner.Removing;

/// <summary>The work that other resources must finish before a deletion proceeds. Not thread-safe.</summary>
/// <param name="Pending">The resources that have not finished yet.</param>
internal sealed record DeletePreparation(DateTimeOffset StartedAt, List<ResourceKey> Pending);
