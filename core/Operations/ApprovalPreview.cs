namespace GitOpsKafka.Core.Operations;

/// <summary>
/// Finds the planned requests that will wait for an approval. There may be more, because only the reconciler knows
/// which requests it has seen arrive. Pure.
/// </summary>
public static class ApprovalPreview
{
    public static IEnumerable<string> Of(Plan plan, ObservedState observed) =>
        from change in plan.Changes
        from request in ManifestRequests.PendingIn(change, observed)
        let reason = FindReason(change.Desired!, request, plan, observed)
        where reason is not null
        select $"{change.Key}: request {request.Id} needs an approval, because {reason}; see 'gitopskafka operations'";

    private static string? FindReason(
        DesiredResource desired,
        OperationRequest request,
        Plan plan,
        ObservedState observed
    )
    {
        // The name of a record is unknown while its server has no resource.
        var record = request.FindRecord(observed)
            ?? request.Type.RecordsOf(desired.Manifest, observed).LastOrDefault(request.Identifies);
        if (record is not null)
        {
            // The next record inherits the reason, but not the approval.
            var hasSuccessor = record.IsFinished
                ? !request.IsConcludedBy(record)
                : record.IsWaiting && request.DiffersFrom(record);
            return hasSuccessor || record.NeedsApproval ? record.Status.ApprovalReason : null;
        }

        return plan.Changes.Any(change => change.Key == request.Parent && change.Operation == ChangeOperation.Create)
            ? $"it comes with {request.Parent}, as it would in a rebuild"
            : null;
    }
}
