using System.Text.Json;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Groups;

/// <summary>
/// Blocks a commit that gives an applied reset another target. It would move no offset, and the status would still
/// report the reset as applied. Pure.
/// </summary>
internal static class ReusedResetId
{
    public static Change? Check(Change? change, ResourceDifference difference, KafkaGroup group)
    {
        if (
            change is not { Blocked: null, IsUnmanaged: false }
            || group.Spec.OffsetReset is not { } reset
            || difference.Previous is not { } live
            || LiveRelatedResources.Read(live) is not KafkaGroup { Spec.OffsetReset: { } earlier } previous
            || previous.Status?.OffsetReset is not { State: not (ResetState.Expired or ResetState.Unconfirmed) } result
            || result.Id != reset.Id
            || earlier.Id != reset.Id
            || JsonElement.DeepEquals(TargetOf(earlier), TargetOf(reset))
        )
            return change;

        return change with
        {
            Blocked = new BlockReason(
                "ResetIdReused",
                $"reset {reset.Id} already has a result for another target; give it a new id, or revert the edit"
            ),
        };
    }

    private static JsonElement TargetOf(OffsetReset reset) =>
        JsonSerializer.SerializeToElement(
            reset with
            {
                Until = "",
                Topics = [.. reset.Topics.OrderBy(topic => topic.Name, StringComparer.Ordinal)],
            },
            ResourceJson.Options
        );
}
