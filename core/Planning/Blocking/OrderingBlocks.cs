namespace GitOpsKafka.Core.Planning.Blocking;

/// <summary>
/// The reasons of the blocks that only put the changes of a commit in order. They end without the user's help, so they
/// fail neither a commit nor a plan.
/// </summary>
public static class OrderingBlocks
{
    public const string ParentChangePending = nameof(ParentChangePending);

    public const string DependentDeletionPending = nameof(DependentDeletionPending);

    public const string TenantDeletionPending = nameof(TenantDeletionPending);

    public const string HandoverPending = nameof(HandoverPending);

    public const string UserChangePending = nameof(UserChangePending);

    public const string ReferenceChangePending = nameof(ReferenceChangePending);

    public static bool Contain(BlockReason reason) =>
        reason.Code
            is ParentChangePending
                or DependentDeletionPending
                or TenantDeletionPending
                or HandoverPending
                or UserChangePending
                or ReferenceChangePending;
}
