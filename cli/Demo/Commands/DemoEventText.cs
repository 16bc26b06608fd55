using GitOpsKafka.Queries;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Cli.Demo.Commands;

/// <summary>
/// Describes events more briefly than <c>audit follow</c>, because the demo has already shown their effects in a plan.
/// Pure.
/// </summary>
internal static class DemoEventText
{
    public static string Describe(PlatformEvent data) =>
        data switch
        {
            PlatformEvent.RevisionObserved revision =>
                $"{Describe(revision.Commit)} has {Print.Count(revision.Resources, "resource")}",
            PlatformEvent.RevisionRejected revision =>
                $"{Describe(revision.Commit)} has {Print.Count(revision.Errors.Length, "error")}",
            // No plan shows the finalization, because it is requested only after the upgrade.
            PlatformEvent.ChangeRequested { Effects: [{ Kind: "finalize" } effect] } => effect.Summary,
            PlatformEvent.ChangeRequested change =>
                $"{PlanPrinter.OperationName(change.Operation)} because of {EventText.DescribeCause(change.Cause)}",
            PlatformEvent.ChangeStarted change => $"by worker {change.Worker}, attempt {change.Attempt}",
            PlatformEvent.ChangeProgressed { RestartedPod: { } pod } progress =>
                $"restart {pod} ({progress.Done} of {progress.Total})",
            PlatformEvent.ChangeApplied change =>
                $"in {Durations.Format(TimeSpan.FromMilliseconds(change.DurationMs))}",
            _ => EventText.Describe(data),
        };

    private static string Describe(Commit commit) => $"commit {commit.ShortSha} by {EventText.Author(commit)}";
}
