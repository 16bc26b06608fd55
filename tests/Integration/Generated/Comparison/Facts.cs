using System.Text.RegularExpressions;
using GitOpsKafka.Tests.Support.Generated.Model;

namespace GitOpsKafka.Tests.Integration.Generated.Comparison;

/// <summary>
/// Describes what a platform has reported and done, without the order, the number of attempts and the failures that a
/// later attempt overcame. Those depend on how fast the servers are.
/// </summary>
internal static class Facts
{
    public static IEnumerable<string> Of(PlanPreview preview) =>
        [
            $"plan has the risk {preview.Risk}",
            .. preview.Rejections.Select(line => $"plan rejects {WithoutRegistryDetails(line)}"),
            .. preview.Warnings.Select(line => $"plan warns {line}"),
            .. preview.Unchecked.Select(line => $"plan has not checked {line}"),
            .. preview.Plan.Changes.Select(change =>
                $"plan has {change.Operation} {change.Key} with the risk {change.Risk} {change.Blocked?.Code}".TrimEnd()
            ),
            .. preview.Plan.Changes.SelectMany(
                change => change.Effects,
                (change, effect) => $"plan of {change.Key}: {effect.Describe()}"
            ),
        ];

    /// <param name="earlier">
    /// The events of the earlier steps. When a block is repeated or a failed change is retried depends on the time.
    /// </param>
    public static IEnumerable<string> Of(IReadOnlyList<PlatformEvent> events, IEnumerable<PlatformEvent> earlier)
    {
        var blocked = earlier.OfType<PlatformEvent.ChangeBlocked>().Select(block => block.ChangeId).ToHashSet();
        var failed = earlier
            .OfType<PlatformEvent.ChangeFailed>()
            .ToLookup(failure => failure.ChangeId, failure => failure.Reason);
        var news = events
            .Where(data =>
                data switch
                {
                    PlatformEvent.ChangeBlocked block => !blocked.Contains(block.ChangeId),
                    PlatformEvent.ChangeRequested request => !failed.Contains(request.ChangeId),
                    PlatformEvent.ChangeFailed failure => !failed[failure.ChangeId].Contains(failure.Reason),
                    _ => true,
                }
            )
            .ToList();
        // The reconciler reports the blocks and a worker reports the outcomes, so their order is not defined.
        var outcomes = news.Where(data => DescribeOutcome(data) is not null).GroupBy(data => data.About);
        var blocks = news.Where(data => data is PlatformEvent.ChangeBlocked or PlatformEvent.ChangeUnblocked)
            .GroupBy(data => data.About)
            .Select(reports => reports.Last())
            .OfType<PlatformEvent.ChangeBlocked>();
        return
        [
            .. news.SelectMany(Describe),
            .. outcomes.Select(outcome => $"outcome of {outcome.Key}: {DescribeOutcome(outcome.Last())}"),
            .. blocks.Select(block => $"block of {block.About}: {block.Reason.Code}"),
        ];
    }

    /// <summary>
    /// Describes the writes that had an effect. The snapshot shows the result of an update in Kubernetes, so only
    /// creations and deletions count there, and the number of deletions does too.
    /// </summary>
    public static IEnumerable<string> Of(IEnumerable<PlatformWrite> writes)
    {
        foreach (
            var write in writes
                // Kafka stores a password with a new salt each time.
                .Where(write => write.HadEffect || OperationOf(write) == "set-password")
                .GroupBy(write => (write.Target, Operation: OperationOf(write)))
        )
        {
            var (target, operation) = write.Key;
            if (operation == "delete")
                yield return $"write {operation} {target} {write.Count()} times";
            else if (
                operation is not ("update" or "status")
                && !target.StartsWith("kubernetes/Event/", StringComparison.Ordinal)
            )
                yield return $"write {operation} {target}";
        }
    }

    private static string OperationOf(PlatformWrite write) =>
        write.Target.StartsWith("kubernetes/", StringComparison.Ordinal) ? write.Verb : write.Detail.Split(' ')[0];

    /// <summary>Each registry explains an incompatibility in its own words, or not at all.</summary>
    private static string WithoutRegistryDetails(string rejection) =>
        Regex.Replace(rejection, @"(?<= compatibility of subject [^\s:]+): .*", "");

    private static string? DescribeOutcome(PlatformEvent data) =>
        data switch
        {
            PlatformEvent.ChangeApplied or PlatformEvent.ChangeUnchanged => "done",
            PlatformEvent.ChangeFailed failed => $"failed with {failed.Reason}",
            _ => null,
        };

    private static IEnumerable<string> Describe(PlatformEvent data) =>
        data switch
        {
            PlatformEvent.RevisionObserved observed => observed
                .Warnings.Select(warning => $"event warns {warning}")
                .Append($"event observes {observed.Resources} resources in {observed.Commit.Sha}"),
            PlatformEvent.RevisionRejected rejected => rejected.Errors.Select(error =>
                $"event rejects {rejected.Commit.Sha}: {error}"
            ),
            // A worker may release a deleted resource before the reconciler has noticed the deletion.
            PlatformEvent.ChangeRequested { Operation: ChangeOperation.Delete, Cause.Kind: "kubectl" } => [],
            PlatformEvent.ChangeRequested request =>
            [
                $"event requests {request.Resource} for {request.Cause.Kind} {request.Cause.Commit.Sha}",
            ],
            PlatformEvent.DriftDetected drift => drift.Deltas.Select(delta =>
                $"event reports drift of {drift.Resource} in {delta.Path}"
            ),
            PlatformEvent.WriteFinished write =>
            [
                $"event records {write.Operation} for {write.Resource}: {write.Result}",
            ],
            PlatformEvent.ReconciliationSuspended or PlatformEvent.ReconciliationResumed =>
            [
                $"event {data.EventType} for {data.About}",
            ],
            _ => [],
        };
}
