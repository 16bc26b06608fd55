using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Queries.Operations;

/// <summary>
/// An operation of any type, as the CLI and the console show it. The property names are a stable interface. Immutable.
/// </summary>
public sealed class OperationItem(KafkaOperation operation)
{
    public string Namespace => operation.Parent.Namespace;

    public string Name => operation.Key.Name;

    public string Type => operation.Spec.Type;

    public ResourceKey Resource => operation.Resource;

    public string Target => operation.Spec.Target;

    public string Request => operation.Spec.Request;

    public string Description => operation.Spec.Description;

    /// <summary>Spelled as in the record.</summary>
    public string Phase => operation.Status.Phase.ToString();

    public bool Finished => operation.IsFinished;

    public int Attempt => operation.Status.Attempt;

    public string? Reason => operation.Status.Reason;

    public DateTimeOffset Since => operation.Status.Since;

    public string Cause => operation.Spec.Cause;

    public string? Commit => operation.Commit;

    public string? RequestedBy => operation.Spec.RequestedBy is { Length: > 0 } requester ? requester : null;

    public string? ApprovedBy => operation.Status.ApprovedBy;

    public bool CancelRequested => operation.IsCancelRequested;

    public IReadOnlyList<string> Details => operation.Status.Details ?? [];

    /// <summary>The progress, the wait or the explanation of the result.</summary>
    public string? Message =>
        operation switch
        {
            { IsWaiting: true, IsCancelRequested: true } => "waiting for a worker to record the cancellation",
            { IsRunning: true, IsCancelRequested: true } =>
                $"{operation.Status.Message ?? "running"}; its cancellation is requested",
            { NeedsApproval: true } => $"it needs an approval, because {operation.Status.ApprovalReason}",
            { MissingApproval: not null } => "waiting for a worker to record the approval",
            _ => operation.Status.Message,
        };

    public string? ApproveCommand =>
        operation switch
        {
            { NeedsApproval: true, IsCancelRequested: false } => operation.ApproveCommand,
            { IsFinished: false } when OperationType.Of(operation) is ApprovalOperation =>
                $"gitopskafka operations approve {Name} -n {Namespace}",
            _ => null,
        };

    public string? CancelCommand =>
        Finished || CancelRequested || !operation.IsCancelable
            ? null
            : $"gitopskafka operations cancel {Name} -n {Namespace}";

    /// <summary>What a person can do besides the commands; null if there is nothing.</summary>
    public string? Remedy =>
        operation.Status.Phase switch
        {
            OperationPhase.Succeeded or OperationPhase.Withdrawn or OperationPhase.Skipped => null,
            _ when !Finished && OperationType.Of(operation)?.WayOut is { } wayOut => wayOut,
            OperationPhase.Unconfirmed => "Check the state of the server before you make a new request.",
            OperationPhase.Rejected when operation.ResourceUid is not null => "Make a corrected request.",
            OperationPhase.Rejected => "Correct or remove the request.",
            OperationPhase.Expired => "Remove the request, or make a new one.",
            OperationPhase.Canceled when operation.ResourceUid is not null && Cause != "commit" => null,
            _ when Commit is not null || Cause == "commit" =>
                $"To withdraw the request from Git, revert {operation.RequestInGit}.",
            _ => null,
        };

    public StatusLevel Level =>
        operation.Status.Phase switch
        {
            OperationPhase.Running => StatusLevel.Neutral,
            OperationPhase.Waiting => StatusLevel.Warning,
            OperationPhase.Succeeded => StatusLevel.Success,
            OperationPhase.Canceled or OperationPhase.Withdrawn or OperationPhase.Skipped => StatusLevel.Inactive,
            _ => StatusLevel.Error,
        };

    /// <summary>Returns the running operations, then the waiting and the finished ones, each newest first.</summary>
    public static IEnumerable<OperationItem> Of(IEnumerable<KafkaOperation> operations) =>
        operations
            .OrderBy(other => (other.IsFinished, other.IsWaiting))
            .ThenByDescending(other => other.Status.Since)
            .ThenBy(other => other.Key.Name, StringComparer.Ordinal)
            .Select(other => new OperationItem(other));

    /// <summary>Returns whether the record or its resource is in a namespace, where null selects all.</summary>
    public bool BelongsTo(string? @namespace) =>
        @namespace is null || @namespace == Namespace || @namespace == Resource.Namespace;
}
