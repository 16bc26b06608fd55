using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Runner;

/// <summary>Determines the outcome of a run that has reached the desired state.</summary>
internal static class SuccessOutcome
{
    /// <summary>
    /// Returns the outcome. If this run did nothing, the change id annotation distinguishes a change that an earlier
    /// run completed from one that needed no work.
    /// </summary>
    public static Outcome For(string changeId, IReadOnlyCollection<string> completedSteps, KubeObject? live)
    {
        var hasChangeId = live?.Annotation(MetadataKeys.Change) == changeId;
        return completedSteps.Count > 0 ? new Outcome.Applied([.. completedSteps], IsResumed: false)
            : hasChangeId ? new Outcome.Applied([], IsResumed: true)
            : new Outcome.Unchanged();
    }
}
