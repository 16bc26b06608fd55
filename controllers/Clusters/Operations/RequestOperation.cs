using GitOpsKafka.Controllers.Operations;
using GitOpsKafka.Platform.Kinds.Clusters.Requests;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;

namespace GitOpsKafka.Controllers.Clusters.Operations;

/// <summary>The transitions of a <see cref="ClusterRequest"/> in one pass of its step. Not thread-safe.</summary>
internal sealed class RequestOperation(
    ClusterOperations operations,
    TrackedOperation operation,
    KubeObject live,
    ClusterRequest request
)
{
    public RequestState State => RequestState.Of(operation.Record);

    /// <summary>Whether a person has canceled the operation, or its request is gone.</summary>
    public bool IsStopped => operation.Record.IsCancelRequested || request.ValueIn(live) != State.Value;

    /// <summary>
    /// Precedes each effect. A cancellation since the observation makes the first one fail with a conflict, and the next
    /// pass sees a later one.
    /// </summary>
    public Task StartAsync(CancellationToken cancellationToken) =>
        operation.Record.IsRunning ? Task.CompletedTask : operation.MarkRunningAsync(null, cancellationToken);

    public Task CompleteAsync(CancellationToken cancellationToken) =>
        EndAsync(State with { Result = OperationResult.Succeeded }, cancellationToken);

    public Task RejectAsync(string message, CancellationToken cancellationToken) =>
        EndAsync(State with { Result = new(OperationPhase.Rejected, message) }, cancellationToken);

    /// <summary>Ends an operation that <see cref="IsStopped"/>, or an automatic one that is no longer needed.</summary>
    public Task WithdrawAsync(CancellationToken cancellationToken) =>
        EndAsync(
            IsStopped
                ? State with
                {
                    Result = request.StopOf(operation.Record),
                }
                : State with
                {
                    Result = OperationResult.Withdrawn("it is no longer needed or allowed"),
                    IsObsolete = true,
                },
            cancellationToken
        );

    private Task EndAsync(RequestState state, CancellationToken cancellationToken) =>
        operations.EndAsync(operation, live, request, state, cancellationToken);
}
