namespace GitOpsKafka.Worker.Deletions;

/// <summary>Thrown instead of sending an irreversible update that Git may have reverted since its request.</summary>
internal sealed class UnconfirmedUpdateException(string message) : Exception(message);
