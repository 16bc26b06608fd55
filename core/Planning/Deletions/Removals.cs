using GitOpsKafka.Core.Approvals;

namespace GitOpsKafka.Core.Planning.Deletions;

/// <summary>Reads the <see cref="RemovalStatus"/> of a resource. Pure. See decision 0068.</summary>
public static class Removals
{
    /// <returns>Null if the status has no such field.</returns>
    public static RemovalStatus? Of(KubeObject live) =>
        live.Status.Field(RemovalStatus.Field)?.Deserialize<RemovalStatus>(ResourceJson.Options);

    /// <summary>
    /// Returns the block of a waiting deletion or an update that needs an approval, whatever the conditions are. For
    /// any other resource, it returns the reported block.
    /// </summary>
    public static ReportedBlock? BlockOf(KubeObject live)
    {
        var reported = ReportedBlock.Of(live);
        if (Of(live) is not { } removal)
            return reported ?? UnapprovedUpdateOf(live);
        var reason =
            reported?.Reason.Code == removal.Reason
                ? reported.Reason
                : new BlockReason(removal.Reason, "the deletion of the resource is blocked");
        return new ReportedBlock(ResourceKinds.ResourceOf(live.Key), reason, removal.Since ?? default);
    }

    private static ReportedBlock? UnapprovedUpdateOf(KubeObject live) =>
        NeededApproval.Of(live) is { } needed
            ? new ReportedBlock(ResourceKinds.ResourceOf(live.Key), new(NeededApproval.Code, needed.Reason), default)
            : null;
}
