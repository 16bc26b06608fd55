using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Queries.Operations;

namespace GitOpsKafka.Cli.Operations;

/// <summary>
/// Annotates a record with a decision, which a worker applies and publishes. The response to the write shows whether the
/// decision was in time, because a worker starts an operation only from the newest version of its record.
/// </summary>
internal sealed class DecisionHandler(CliServices services, IKubernetesApi api, ObjectKey key, string format)
{
    private const string NotFound = "was not found; list the operations with 'gitopskafka operations -A'";

    public async Task<int> ApproveAsync(int? reviewed, ResourceApprover resources, CancellationToken cancellationToken)
    {
        if (await api.GetAsync(key, cancellationToken) is not { } live)
            return Fail(NotFound);

        var operation = Parse(live);
        if (!operation.IsFinished && OperationType.Of(operation)?.ResultToApprove(operation) is { } result)
            return await resources.ApproveAsync(operation.Resource, result, cancellationToken);
        if (!operation.IsFinished && OperationType.Of(operation) is DelayedDeletionOperation)
            return await resources.ApproveAsync(operation.Resource, reviewed: null, cancellationToken);

        var attempt = reviewed ?? operation.Status.Attempt;
        if (FindObstacle(operation, attempt) is null && operation.NeedsApproval)
        {
            var approval = new Approval(
                operation.ApprovalResult,
                services.Time.GetUtcNow() + ResourceApprover.Validity
            );
            var patch = live.ToAnnotationPatch(MetadataKeys.Approve, approval.ToString());
            operation = Parse(await api.ApplyAsync(patch, ApplyOptions.CliPatch, cancellationToken));
        }

        Print(operation);
        return FindObstacle(operation, attempt) is { } obstacle ? Fail(obstacle) : Succeed("is approved");
    }

    public async Task<int> CancelAsync(CancellationToken cancellationToken)
    {
        if (await api.GetAsync(key, cancellationToken) is not { } live)
            return Fail(NotFound);

        var operation = Parse(live);
        if (operation is { IsFinished: false, IsCancelable: true, IsCancelRequested: false })
        {
            var patch = live.ToAnnotationPatch(KafkaOperation.CancelAnnotation, "true");
            operation = Parse(await api.ApplyAsync(patch, ApplyOptions.CliPatch, cancellationToken));
        }

        Print(operation);
        if (operation is { IsFinished: false, IsCancelable: false })
        {
            if (OperationType.Of(operation)?.WayOut is not null)
                return Fail("cannot be canceled; see its remedy");
            return Fail($"follows from the spec, so it cannot be canceled; to end it, revert {operation.RequestInGit}");
        }

        if (
            operation is { IsFinished: false, ResourceUid: not null }
            && await IsBeingDeletedAsync(operation, cancellationToken)
        )
            return Fail($"belongs to {operation.Resource}, whose deletion has started and cannot be canceled");

        return operation.Status.Phase switch
        {
            OperationPhase.Waiting when operation.Status.Interrupted == true => Succeed(
                "does not start again, but the server may have applied an earlier attempt"
            ),
            OperationPhase.Waiting or OperationPhase.Canceled => Succeed("is canceled"),
            OperationPhase.Running => Succeed(
                "has started, so the worker stops it only if that is safe; follow it with 'gitopskafka operations'"
            ),
            _ => Fail($"already has the result {operation.Status.Phase}"),
        };
    }

    private static string? FindObstacle(KafkaOperation operation, int attempt) =>
        operation switch
        {
            { IsFinished: true } => $"already has the result {operation.Status.Phase}",
            { IsCancelRequested: true } => "is being canceled; make a new request",
            { Status.ApprovalReason: null } => "needs no approval",
            _ when operation.Status.Attempt != attempt =>
                $"is at attempt {operation.Status.Attempt}, not {attempt}; review it, and approve that attempt",
            _ => null,
        };

    private static KafkaOperation Parse(KubeObject live) =>
        KafkaOperation.Read(live)
        ?? throw new CommandException($"{live.Key} is not a valid record; inspect it with kubectl");

    /// <summary>A worker may not have recorded yet that someone has deleted the resource with kubectl.</summary>
    private async Task<bool> IsBeingDeletedAsync(KafkaOperation operation, CancellationToken cancellationToken)
    {
        try
        {
            var live = await api.GetAsync(ResourceKinds.ObjectOf(operation.Resource), cancellationToken);
            return live is { IsTerminating: true } && live.Uid == operation.ResourceUid;
        }
        catch (KubernetesApiException denied) when (denied.IsRejection)
        {
            services.Console.Note($"could not check whether {operation.Resource} is being deleted: {denied.Message}");
            return false;
        }
    }

    private void Print(KafkaOperation operation)
    {
        var item = new OperationItem(operation);
        services.Console.WriteResult(format, item, () => OperationLines.Of(item, services.Time.GetUtcNow()));
    }

    private int Succeed(string text)
    {
        services.Console.Note($"operation {key.Namespace}/{key.Name} {text}");
        return ExitCode.Success;
    }

    private int Fail(string text) => services.Console.Fail($"operation {key.Namespace}/{key.Name} {text}");
}
