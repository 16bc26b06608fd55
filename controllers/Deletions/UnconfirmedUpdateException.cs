namespace GitOpsKafka.Controllers.Deletions;

/// <summary>Thrown instead of sending an irreversible update that Git may have reverted since its request.</summary>
internal sealed class UnconfirmedUpdateException(string doubt)
    : Exception($"{doubt}, so the reconciler must confirm this update, which cannot be undone");
