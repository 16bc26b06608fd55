using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// Requires an approval to delete the record of a running operation (GEN-195), which a worker needs to complete it.
/// Pure. See decision 0079.
/// </summary>
internal static class RecordDeletions
{
    private const string RuleId = "GEN-195";

    /// <param name="observed">Null if the caches may be stale.</param>
    public static AdmissionDecision Decide(ReviewRequest request, ObservedState? observed, DateTimeOffset now)
    {
        if (request.OldObject.At("metadata")?.Text("name") is null)
            return AdmissionDecision.Allow;

        var live = KubeObject.Of(ResourceType.KafkaOperations, request.OldObject);
        if (
            KafkaOperation.Read(live) is not { IsRunning: true } record
            || Approval.Of(live)?.Covers(Approval.Deletion, now) == true
        )
            return AdmissionDecision.Allow;
        if (observed is null)
            return ContainerDeletions.DenyUnchecked(RuleId, $"whether {record.Parent} needs this record");

        // The server is in the namespace of the record, so the deletion of that namespace ends the protection.
        if (observed.Find(ResourceKinds.ObjectOf(record.Parent)) is not { IsTerminating: false })
            return AdmissionDecision.Allow;

        var cancel = record.IsCancelable
            ? $"stop it with 'gitopskafka operations cancel {request.Name} -n {request.Namespace}', "
            : "";
        return ContainerDeletions.Deny(
            RuleId,
            $"the operation is running, and a worker needs this record to complete it; {cancel}wait for its result, or "
                + $"abandon it with: kubectl -n {request.Namespace} annotate --overwrite kafkaoperation {request.Name} "
                + $"'{MetadataKeys.Approve}={Approval.Suggest(Approval.Deletion, now, current: null)}'"
        );
    }
}
