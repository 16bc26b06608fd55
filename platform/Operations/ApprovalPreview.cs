using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Operations;

/// <summary>
/// Finds the planned requests that will wait for an approval. There may be more, because only the reconciler knows
/// which requests it has seen arrive. Pure.
/// </summary>
public static class ApprovalPreview
{
    public static IEnumerable<string> Of(Plan plan, ObservedState observed) =>
        from change in plan.Changes
        where change.Blocked is null && change.Desired is not null
        from effect in change.Effects.OfType<IOneTimeEffect>()
        let reason = FindReason(change.Desired!, effect.Request, plan, observed)
        where reason is not null
        select $"{change.Key}: request {effect.Request} needs an approval, because {reason}; see 'gitopskafka operations'";

    private static string? FindReason(DesiredResource desired, string request, Plan plan, ObservedState observed)
    {
        var operation = observed
            .Objects.GetValueOrDefault(ResourceType.KafkaOperations, [])
            .Values.Select(KafkaOperation.Read)
            .FirstOrDefault(other => other?.Spec.Request == request && other.Resource == desired.Key);

        // The next attempt inherits the reason, but not the approval.
        if (operation is not null)
        {
            var isOpen = operation is { NeedsApproval: true } or { IsFinished: true, IsFinal: false };
            return isOpen ? operation.Status.ApprovalReason : null;
        }

        return
            ResourceKinds.ParentOf(desired.Manifest) is { } parent
            && plan.Changes.Any(change => change.Key == parent && change.Operation == ChangeOperation.Create)
            ? $"it comes with {parent}, as it would in a rebuild"
            : null;
    }
}
