namespace GitOpsKafka.Worker.Migrations;

/// <summary>
/// An operation that an earlier release has begun, and that this release cannot continue, such as the takeover of a
/// Secret. Immutable.
/// </summary>
/// <param name="Remedy">How to finish it with the installed release.</param>
internal sealed record UnfinishedOperation(ResourceKey Resource, string Description, string Remedy);
