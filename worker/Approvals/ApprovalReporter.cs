using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Worker.Operations;

namespace GitOpsKafka.Worker.Approvals;

/// <summary>Describes the wait for an approval, and keeps its record. Thread-safe.</summary>
internal sealed class ApprovalReporter(ILossReader losses, OperationRecorder records, TimeProvider time)
{
    /// <summary>Returns the block that says what would be lost, and how to approve that.</summary>
    public async Task<BlockReason> DescribeAsync(
        KubeObject live,
        NeededApproval needed,
        CancellationToken cancellationToken
    )
    {
        var loss = await losses.DescribeAsync(live, cancellationToken);
        var key = ResourceKinds.ResourceOf(live.Key);
        return needed.ToBlock(key, time.GetUtcNow(), live.Annotation(MetadataKeys.Approve), loss);
    }

    /// <summary>Opens or withdraws the record, after the status of the resource has changed.</summary>
    public Task UpdateRecordAsync(KubeObject live, CancellationToken cancellationToken) =>
        records.UpdateAsync(ApprovalOperation.Instance, live, records.Cached, cancellationToken);

    /// <summary>
    /// Finishes the record. Call it before the block ends, because a deletion then removes the resource.
    /// </summary>
    public async Task RecordAsync(KubeObject live, GrantedApproval? granted, CancellationToken cancellationToken)
    {
        if (granted is null || NeededApproval.Of(live) is null)
            return;
        var observed = records.Cached.WithView(ResourceKinds.ResourceOf(live.Key), granted);
        await records.UpdateAsync(ApprovalOperation.Instance, live, observed, cancellationToken);
    }
}
