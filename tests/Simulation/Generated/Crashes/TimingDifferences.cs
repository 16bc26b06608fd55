using System.Text.RegularExpressions;
using GitOpsKafka.Tests.Simulation.Generated.Model;
using GitOpsKafka.Tests.Simulation.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Simulation.Generated.Crashes;

/// <summary>
/// The legitimate differences from a reference run, each with its reason. They arise because a fault changes when and
/// in which order things happen. The left value of a difference is that of the reference.
/// </summary>
internal static partial class TimingDifferences
{
    /// <param name="isInterrupted">Whether the next commit was pushed during the operation.</param>
    public static bool Contains(SnapshotDifference difference, PlatformSnapshot reference, bool isInterrupted)
    {
        // The ISR is ordered by the time at which each replica rejoined it. A missing member is still a difference.
        if (difference is { Category: "topic isr[][]", Left: not null, Right: not null })
            return true;

        // A backup stores checkpoints on a timer, and records a commit only after the worker has first reached its pod.
        if (difference.Category == "KafkaBackup status.firstRecoverablePoint.commit")
            return difference.Left is null || difference.Right is null;

        // A change that is blocked after an irreversible step, such as a finalization, fails instead if it was
        // requested before that step. It is blocked afterward in both runs.
        return isInterrupted
            && reference.Get(difference.Name).HasCondition("Blocked")
            && FailureCondition().IsMatch(difference.Path);
    }

    [GeneratedRegex(@"^status\.conditions\[(Ready|Stalled)\]")]
    private static partial Regex FailureCondition();
}
