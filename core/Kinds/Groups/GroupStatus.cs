using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Core.Kinds.Groups;

/// <summary>Computes the status of a KafkaGroup. Pure.</summary>
public static class GroupStatus
{
    public const string InvalidReset = nameof(InvalidReset);

    private const string ResetCanceled = nameof(ResetCanceled);
    private const string ResetExpired = nameof(ResetExpired);
    private const string ResetUnconfirmed = nameof(ResetUnconfirmed);

    /// <summary>Returns the previous status with another health.</summary>
    public static KafkaGroupStatus Of(KubeObject live, Health health, DateTimeOffset now) =>
        Conditions.NextStatus(Read(live) ?? new KafkaGroupStatus(), live, health, now);

    /// <summary>Returns the status of a group whose configuration is up to date and whose reset has a result.</summary>
    /// <param name="finished">The record of the reset. Null if the manifest has no reset.</param>
    public static KafkaGroupStatus Settled(
        KubeObject live,
        KafkaGroup group,
        KafkaOperation? finished,
        DateTimeOffset now
    )
    {
        // The planner cannot block an edit that arrives while the reset is running.
        var isReused = finished?.HasResultOfOtherThan(GroupResets.HashOfTarget(group.Spec.OffsetReset!)) == true;
        var reset = finished is null || isReused ? null : GroupResets.ResultOf(finished, Read(live)?.OffsetReset);
        Health health = reset?.State switch
        {
            null when isReused => new Health.Stalled(
                OperationRequest.ResetIdReused,
                OperationRequest.DescribeReuse(finished!.Spec.Request).Explanation
            ),
            null when finished is not null => new Health.Stalled(
                InvalidReset,
                $"{finished.Status.Message}; correct spec.offsetReset, give it a new id, or remove it"
            ),
            ResetState.Canceled => new Health.Stalled(
                ResetCanceled,
                $"reset {reset.Id} was canceled; remove it, or give it a new id"
            ),
            ResetState.Expired => new Health.Stalled(
                ResetExpired,
                $"reset {reset.Id} was not applied by its last day; remove it, or give it a new id and a later date"
            ),
            ResetState.Unconfirmed => new Health.Stalled(
                ResetUnconfirmed,
                $"reset {reset.Id} was interrupted, and the offsets no longer show whether it was applied; "
                    + "check the position of the group, and remove the reset or give it a new id"
            ),
            ResetState.Applied => new Health.Ready(
                "GroupReady",
                $"group {group.GroupId} was configured; reset {reset.Id} was applied at "
                    + $"{reset.Time.UtcDateTime:s}Z, and runs again only with a new id"
            ),
            _ => new Health.Ready("GroupReady", $"the last accepted change of group {group.GroupId} was applied"),
        };
        return Of(live, health, now) with
        {
            ConfigKeys =
                group.Spec.Config.Count == 0 ? null : [.. group.Spec.Config.Keys.Order(StringComparer.Ordinal)],
            OffsetReset = reset,
        };
    }

    /// <returns>Null if the resource does not exist, has no status or cannot be parsed.</returns>
    public static KafkaGroupStatus? Read(KubeObject? live) =>
        live is null ? null : (LiveRelatedResources.Read(live) as KafkaGroup)?.Status;

    /// <summary>Returns whether a reason of Stalled is final until the manifest changes.</summary>
    internal static bool IsResultOfReset(string? reason) =>
        IsEndOfReset(reason) || reason is InvalidReset or OperationRequest.ResetIdReused;

    /// <summary>Returns whether a reason of Stalled reports a reset that is over, in a configured group.</summary>
    internal static bool IsEndOfReset(string? reason) => reason is ResetExpired or ResetUnconfirmed or ResetCanceled;
}
