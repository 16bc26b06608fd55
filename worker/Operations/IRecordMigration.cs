using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Worker.Operations;

/// <summary>A migration that creates records. Until it is done, a missing record proves nothing. Thread-safe.</summary>
internal interface IRecordMigration
{
    /// <summary>Checks the watch caches for a result of the request that has not been converted.</summary>
    /// <returns>Why the request needs an approval, as a phrase that follows "because"; otherwise null.</returns>
    string? FindDoubt(OperationRequest request);
}
