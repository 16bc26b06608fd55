using GitOpsKafka.Cli.Output;

namespace GitOpsKafka.Cli.Plans;

/// <summary>A plan with its inputs and its notices. Immutable.</summary>
internal sealed record PreviewedPlan(Plan Plan, Revision Revision, ObservedState Observed, PlanNotices Notices);
