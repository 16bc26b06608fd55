using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Worker.Operations;

/// <summary>
/// The last known record of an operation, and its transitions. Each transition is durable when it returns, and fails
/// with a conflict if the stored record has changed. Not thread-safe.
/// </summary>
/// <param name="changeId">The change that advances the operation; null outside a change.</param>
internal sealed class TrackedOperation(OperationStore store, KafkaOperation record, string? changeId = null)
{
    private static readonly TimeSpan ProgressInterval = TimeSpan.FromSeconds(30);

    public KafkaOperation Record { get; private set; } = record;

    public KafkaOperationStatus Status => Record.Status;

    /// <summary>
    /// Records that a write follows, which has passed the gate. A cancellation since the record was read causes a
    /// conflict, so an operation either starts or is canceled. A long operation calls it again for each stage.
    /// </summary>
    /// <param name="state">What a worker needs after a crash to find out whether the server has the write.</param>
    public Task MarkRunningAsync(object? state, CancellationToken cancellationToken)
    {
        var running = Status with { Phase = OperationPhase.Running, Reason = null, Message = null };
        return SaveAsync(state is null ? running : running.WithState(state), cancellationToken);
    }

    /// <summary>Returns to waiting. Call it only if the server is known to have applied nothing.</summary>
    public Task PostponeAsync(CancellationToken cancellationToken) =>
        SaveAsync(Status with { Phase = OperationPhase.Waiting, State = null }, cancellationToken);

    /// <summary>Starts another attempt of the same request, which no earlier approval covers.</summary>
    /// <param name="reason">Why it needs an approval, as a phrase that follows "because".</param>
    public Task RequireApprovalAsync(string reason, CancellationToken cancellationToken) =>
        SaveAsync(
            new KafkaOperationStatus
            {
                Attempt = Status.Attempt + 1,
                Commit = Status.Commit,
                EndedApproval = Record.Live?.Annotation(MetadataKeys.Approve),
                Interrupted = Record.IsRunning ? true : Status.Interrupted,
                ApprovalReason = Status.ApprovalReason ?? reason,
            },
            cancellationToken
        );

    /// <summary>Stores the result and publishes it.</summary>
    public Task FinishAsync(OperationPhase result, string? message, CancellationToken cancellationToken) =>
        FinishAsync(result, message, details: null, cancellationToken);

    /// <summary>Stores and publishes the result, with the lines that an auditor needs.</summary>
    public Task FinishAsync(
        OperationPhase result,
        string? message,
        IReadOnlyList<string>? details,
        CancellationToken cancellationToken
    )
    {
        if (
            Record.IsRunning
            && Record.IsCancelRequested
            && (result != OperationPhase.Canceled || Record.ResourceUid is null)
        )
        {
            var request = $"{Record.AuthorOf(KafkaOperation.CancelAnnotation)} requested its cancellation";
            message = message is null ? request : $"{message}; {request}";
        }

        // Both results claim that the server has received nothing.
        if (Status.Interrupted == true && result is OperationPhase.Canceled or OperationPhase.Withdrawn)
        {
            result = OperationPhase.Unconfirmed;
            message = $"{message}, but the server may have applied an earlier attempt";
        }

        return SaveAsync(
            Status with
            {
                Phase = result,
                Reason = null,
                Message = message,
                Details = details,
                Unpublished = true,
            },
            cancellationToken
        );
    }

    /// <summary>
    /// Withdraws the record in favor of the next one. If the server may have a write, the next record inherits that doubt,
    /// so that the request does not end as unconfirmed before its correction has run.
    /// </summary>
    public Task ReplaceAsync(CancellationToken cancellationToken)
    {
        var isInterrupted = Record.IsRunning || Status.Interrupted == true;
        var message = OperationResult.Replaced.Message;
        return SaveAsync(
            Status with
            {
                Phase = OperationPhase.Withdrawn,
                Interrupted = isInterrupted ? true : null,
                Reason = null,
                Message = isInterrupted ? $"{message}, but the server may have applied this attempt" : message,
                Unpublished = true,
            },
            cancellationToken
        );
    }

    public Task ApplyAsync(RecordUpdate update, CancellationToken cancellationToken)
    {
        if (update.Result is not { } result)
            return SaveAsync(update.Status, cancellationToken);
        return result == OperationResult.Replaced
            ? ReplaceAsync(cancellationToken)
            : FinishAsync(result.Phase, result.Message, cancellationToken);
    }

    /// <summary>Stores a wait or progress, at a limited rate.</summary>
    public Task ReportAsync(string reason, string message, CancellationToken cancellationToken) =>
        reason != Status.Reason || (message != Status.Message && store.Now - Status.UpdatedAt >= ProgressInterval)
            ? SaveAsync(Status with { Reason = reason, Message = message }, cancellationToken)
            : Task.CompletedTask;

    /// <summary>Stores the progress that the resource shows, unless an approval is missing.</summary>
    public Task ReportProgressAsync(KubeObject resource, CancellationToken cancellationToken) =>
        Record.MissingApproval is null
        && OperationType.Of(Record)?.ProgressOf(Record, resource) is var (reason, message)
            ? ReportAsync(reason, message, cancellationToken)
            : Task.CompletedTask;

    /// <summary>Applies the decisions that people have made about a waiting operation.</summary>
    /// <param name="granted">The approval on the resource, with which a tenant approves; null for none.</param>
    public async Task ReviewAsync(GrantedApproval? granted, CancellationToken cancellationToken)
    {
        if (!Record.IsWaiting)
            return;

        if (Record.IsCancelRequested)
        {
            var author = Record.AuthorOf(KafkaOperation.CancelAnnotation);
            await FinishAsync(OperationPhase.Canceled, $"{author} canceled it", cancellationToken);
        }
        else if (Record.MissingApproval is not null && granted?.Covers(Record.ApprovalResult) == true)
        {
            await ApproveAsync(granted.By, cancellationToken);
        }
        else if (Record is { MissingApproval: not null, HasApproval: true, Live: { } live })
        {
            if (Approval.Of(live)!.End > store.Now)
                await ApproveAsync(Record.AuthorOf(MetadataKeys.Approve), cancellationToken);
            else
                await SaveAsync(
                    Status with
                    {
                        EndedApproval = live.Annotation(MetadataKeys.Approve),
                    },
                    cancellationToken
                );
        }
    }

    /// <summary>Stores a status. A step calls one of the named transitions instead.</summary>
    public async Task SaveAsync(KafkaOperationStatus status, CancellationToken cancellationToken)
    {
        if ((Record with { Status = status }).MissingApproval is { } missing)
            status = status with { Reason = NeededApproval.Code, Message = missing };

        var isSame = status.Since != default && status.Phase == Status.Phase && status.Reason == Status.Reason;
        status = status with { Since = isSame ? status.Since : store.Now, UpdatedAt = store.Now };
        if (status.Phase != Status.Phase)
            status = status with { Change = changeId };

        Record = await store.WriteAsync(Record with { Status = status }, cancellationToken);
        Record = await store.PublishAsync(Record, cancellationToken);
    }

    private Task ApproveAsync(string author, CancellationToken cancellationToken)
    {
        var message = $"{author} approved it, which was required because {Status.ApprovalReason}";
        var next = Status with { ApprovedBy = author, Reason = null, Message = message, Unpublished = true };
        return SaveAsync(next, cancellationToken);
    }
}
