using GitOpsKafka.Cli.Output;
using GitOpsKafka.Clients.Observers;
using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Core.Planning.FollowUps;

namespace GitOpsKafka.Cli.Plans;

/// <summary>A plan with its inputs and its notices. Immutable.</summary>
internal sealed record PreviewedPlan(Plan Plan, Revision Revision, ObservedState Observed, PlanNotices Notices)
{
    /// <summary>Adds the notices that a live plan and a plan against a base have in common.</summary>
    public static PreviewedPlan Of(
        Plan plan,
        Revision revision,
        ObservedState observed,
        IReadOnlyList<string> unknown,
        IReadOnlyDictionary<ResourceKey, ChangePreview> previews
    )
    {
        var notices = PlanNotices.Of(plan, revision, observed, unknown, previews);
        var retention = new MirrorRetention(plan, revision, observed);
        var followUps = new FollowUpPlanning(plan, revision, observed);
        notices = notices with
        {
            FollowUps = followUps.List(),
            Warnings =
            [
                .. notices.Warnings,
                .. ExternalPreview.FindDeferredRisks(plan, revision, observed),
                .. retention.FindWarnings(),
            ],
            Notes =
            [
                .. ApprovalPreview.Of(plan, observed),
                .. followUps.CanceledDeletions.Select(key => $"{key}: its manifest cancels the delayed deletion"),
            ],
            Unchecked = [.. notices.Unchecked, .. retention.FindUnchecked()],
        };
        return new PreviewedPlan(plan, revision, observed, notices);
    }
}
