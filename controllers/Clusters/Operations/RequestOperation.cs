using GitOpsKafka.Controllers.Operations;
using GitOpsKafka.Platform.Kinds.Clusters.Requests;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Controllers.Clusters.Operations;

/// <summary>The transitions of a <see cref="ClusterRequest"/> in one pass of its step. Not thread-safe.</summary>
internal sealed class RequestOperation(
    ClusterOperations operations,
    TrackedOperation operation,
    KubeObject live,
    PendingRequest request
)
{
    private KubeObject _live = live;

    public PendingRequest Request => request;

    /// <summary>Whether a person has canceled the operation, or has removed its annotation.</summary>
    public bool IsStopped =>
        operation.Record.IsCancelRequested
        || (
            request.Action is null
            && !IsAnnotated
            && _live.Annotation(request.Type.Annotation) != ClusterRequest.Handled
        );

    private bool IsAnnotated => request.Type.ValueIn(_live) == request.Value;

    /// <summary>
    /// Precedes each effect. A cancellation since the observation makes the first one fail with a conflict, and the next
    /// pass sees a later one.
    /// </summary>
    public Task StartAsync(CancellationToken cancellationToken) =>
        operation.Record.IsRunning ? Task.CompletedTask : operation.MarkRunningAsync(null, cancellationToken);

    /// <summary>
    /// Precedes an effect after which nothing stops the operation. It fails with a conflict if a person has canceled the
    /// operation or has removed its annotation since the observation.
    /// </summary>
    public async Task CommitAsync(object state, CancellationToken cancellationToken)
    {
        await StartAsync(cancellationToken);
        await TakeAnnotationAsync(cancellationToken);
        await operation.MarkRunningAsync(state, cancellationToken);
    }

    public Task CompleteAsync(CancellationToken cancellationToken) =>
        EndAsync(OperationResult.Succeeded, cancellationToken);

    public Task RejectAsync(string message, CancellationToken cancellationToken) =>
        EndAsync(new(OperationPhase.Rejected, message), cancellationToken);

    /// <summary>Ends an operation that <see cref="IsStopped"/>, or an automatic one that is no longer needed.</summary>
    public Task WithdrawAsync(CancellationToken cancellationToken) =>
        IsStopped
            ? EndAsync(request.Type.StopOf(operation.Record), cancellationToken)
            : operation.FinishAsync(OperationPhase.Withdrawn, "it is no longer needed or allowed", cancellationToken);

    private async Task EndAsync(OperationResult result, CancellationToken cancellationToken)
    {
        try
        {
            await TakeAnnotationAsync(cancellationToken);
        }
        catch (KubernetesApiException outdated) when (outdated.IsConflict)
        {
            // The next request may have replaced this one, whose result must not become a withdrawal.
            _live = await operations.ReadAsync(_live, cancellationToken) ?? _live;
            await TakeAnnotationAsync(cancellationToken);
        }

        await operation.FinishAsync(result.Phase, result.Message, cancellationToken);
    }

    private async Task TakeAnnotationAsync(CancellationToken cancellationToken)
    {
        if (IsAnnotated)
            _live = await operations.AnnotateAsync(_live, request.Type, ClusterRequest.Handled, cancellationToken);
    }
}
