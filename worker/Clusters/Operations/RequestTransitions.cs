using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Operations;

namespace GitOpsKafka.Worker.Clusters.Operations;

/// <summary>The transitions that the steps of a cluster share.</summary>
internal static class RequestTransitions
{
    /// <summary>
    /// Precedes each effect. A cancellation since the observation makes the first one fail with a conflict, and the
    /// next pass sees a later one.
    /// </summary>
    public static Task StartAsync(this TrackedOperation operation, CancellationToken cancellationToken) =>
        operation.Record.IsRunning ? Task.CompletedTask : operation.MarkRunningAsync(null, cancellationToken);

    public static Task CompleteAsync(this TrackedOperation operation, CancellationToken cancellationToken) =>
        operation.FinishAsync(OperationPhase.Succeeded, message: null, cancellationToken);

    /// <summary>Ends an automatic action.</summary>
    public static Task WithdrawAsync(this TrackedOperation operation, CancellationToken cancellationToken) =>
        operation.FinishAsync(OperationPhase.Withdrawn, "it is no longer needed or allowed", cancellationToken);
}
