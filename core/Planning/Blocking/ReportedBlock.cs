using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Planning.Blocking;

/// <summary>
/// A blocked change as the status of a resource reports it. The <c>Blocked</c> condition exists only while a change is
/// blocked. Immutable.
/// </summary>
/// <param name="Since">The transition time of the condition.</param>
public sealed record ReportedBlock(ResourceKey Key, BlockReason Reason, DateTimeOffset Since)
{
    public const string ConditionType = "Blocked";

    /// <summary>For a resolved block, the approval that has ended it; otherwise null.</summary>
    public GrantedApproval? Approval { get; init; }

    /// <summary>
    /// Returns whether the status of the resource should report the block. A conflict with another source is not a
    /// problem of the resource itself, and the reconciler owns the status of a GitSource.
    /// </summary>
    public static bool BelongsInStatus(ResourceKey key, BlockReason reason) =>
        ResourceKinds.Get(key.Kind).Category != KindCategory.Source && reason.Code != SourceOwnership.Code;

    /// <returns>Null if the status reports no block.</returns>
    public static ReportedBlock? Of(KubeObject live) =>
        live.FindTrueCondition(ConditionType) is { } condition
            ? new ReportedBlock(
                ResourceKinds.ResourceOf(live.Key),
                new BlockReason(condition.Reason, condition.Message) { Details = condition.Details?.Block },
                condition.Since ?? default
            )
            : null;
}
