using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Controllers.Operations;

/// <summary>
/// Continues an operation that no change advances: one that outlives its resource, or one whose request was removed
/// after its start. The latter only reads servers, and is unconfirmed without such a step. Thread-safe.
/// </summary>
internal interface IBackgroundStep
{
    OperationType Type { get; }

    Task ContinueAsync(TrackedOperation operation, ObservedState cached, CancellationToken cancellationToken);
}
