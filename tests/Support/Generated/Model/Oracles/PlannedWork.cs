using GitOpsKafka.Core.Kinds.Groups;

namespace GitOpsKafka.Tests.Support.Generated.Model.Oracles;

/// <summary>Reads a plan as its reviewer does: what will happen, and what will not.</summary>
internal static class PlannedWork
{
    /// <summary>The blocks that the manual describes as ending without a user's action.</summary>
    private static readonly string[] TemporaryBlocks =
    [
        "ParentChangePending",
        "DependentDeletionPending",
        "TenantDeletionPending",
        "HandoverPending",
        "FinalCheckpointPending",
        "BeingDeleted",
    ];

    /// <summary>Returns the changes that are neither blocked nor denied.</summary>
    public static IEnumerable<Change> Allowed(PlanPreview preview) =>
        preview.Plan.Changes.Where(change => !IsBlocked(change) && !IsDenied(preview, change.Key));

    /// <summary>Returns the changes that may happen, such as deletions that wait for a delay or a server.</summary>
    public static IEnumerable<Change> Possible(PlanPreview preview) =>
        Allowed(preview)
            .Concat(
                preview.Plan.Changes.Where(change =>
                    change.IsScheduled || change.Blocked?.Code == "StillWanted" || AwaitsPartitions(preview, change)
                )
            )
            .Concat(preview.Plan.Changes.Where(change => OnlyResetFails(preview, change)).Select(WithoutReset))
            .Concat(preview.Plan.Changes.Where(change => OnlyServerRejects(preview, change)).Select(WithoutServer));

    public static bool IsBlocked(Change change) =>
        change.Blocked is { } blocked && !TemporaryBlocks.Contains(blocked.Code);

    public static bool IsDenied(PlanPreview preview, ResourceKey key) =>
        preview.Rejections.Any(rejection => StepRecord.Mentions(rejection, key));

    /// <summary>Returns whether the plan says that the manifest of a resource is not applied.</summary>
    public static bool IsRefused(StepRecord step, ResourceKey key) =>
        new[] { step.Preview, step.IsImpaired ? step.PlanAtRest : null }
            .OfType<PlanPreview>()
            .Any(preview =>
                IsDenied(preview, key) || preview.Plan.Changes.Any(change => change.Key == key && IsBlocked(change))
            )
        // The change of the parent is refused in turn.
        || step.PlanAtRest.Plan.Changes.Any(change =>
            change.Key == key && change.Blocked?.Code == "ParentChangePending"
        );

    /// <summary>A plan that names the last effect of a group as the one that fails does not deny the earlier ones.</summary>
    private static bool OnlyResetFails(PlanPreview preview, Change change) =>
        change.Blocked is null
        && preview.Rejections.Where(rejection => StepRecord.Mentions(rejection, change.Key)).ToList() is [var only]
        && only.Contains("the offsets cannot be reset", StringComparison.Ordinal);

    /// <summary>A server's rejection concerns the requests to that server, and not the write of the resource.</summary>
    private static bool OnlyServerRejects(PlanPreview preview, Change change) =>
        change.Blocked is null
        && !preview.Rejections.Except(preview.ServerRejections).Any(denial => StepRecord.Mentions(denial, change.Key));

    private static Change WithoutServer(Change change) =>
        change with
        {
            Effects = change.Effects.RemoveAll(effect => effect is not Effect.ApplyObject),
        };

    private static Change WithoutReset(Change change) =>
        change with
        {
            Effects = change.Effects.RemoveAll(effect => effect is GroupEffect.ResetGroupOffsets),
        };

    /// <summary>A tenant's limit counts a topic until it is deleted.</summary>
    private static bool AwaitsPartitions(PlanPreview preview, Change change) =>
        change.Blocked?.Code == "NotGranted"
        && Allowed(preview).Any(other => other is { Operation: ChangeOperation.Delete, Key.Kind: "KafkaTopic" });
}
