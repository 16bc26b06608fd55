using System.Text.Json;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Healing;
using GitOpsKafka.Platform.Kinds.Clusters.Requests;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.Clusters.Automation;

/// <summary>
/// Records in the status how automatic actions end. The reconciler sends the notifications, and it does not read the
/// outcomes in the event topic (decision 0048). Thread-safe.
/// </summary>
internal sealed class ActionResultRecorder(AutomationStatusCache statuses, TimeProvider time)
{
    private DateTimeOffset Now => DateTimeOffset.FromUnixTimeSeconds(time.GetUtcNow().ToUnixTimeSeconds());

    /// <summary>
    /// Records the removal of a request. A completed action ends only with its change, because clients are still
    /// affected while a replaced node starts.
    /// </summary>
    /// <param name="live">The cluster before the removal.</param>
    /// <param name="isWithdrawn">Whether a loop has removed the request, instead of the step that applies it.</param>
    public void RecordRemoval(KubeObject live, ClusterRequest request, bool isWithdrawn)
    {
        if (FindRecord(live, request) is not { } automatic)
            return;
        // An empty value remains if a worker has crashed while it removed a completed request.
        var isApplied =
            request == ClusterRequest.Replace
                ? $"{NodeReplacement.RecordedIn(live)?.NodeId}" == automatic.Value
                : request.ValueIn(live) == automatic.Value || live.Annotation(request.Annotation) is "";
        var result =
            isApplied && !isWithdrawn
                ? AutomaticActionResult.Of(automatic.Action, ActionOutcome.Completed)
                : AutomaticActionResult.Of(automatic.Action, ActionOutcome.Canceled) with
                {
                    EndedAt = Now,
                };
        // After a change of worker, the loop may never have seen the request in its cache.
        if (result.Outcome == ActionOutcome.Completed)
            statuses.Update(live, status => status.WithRequest(automatic));
        statuses.Update(live, status => status.WithResult(result));
    }

    /// <summary>Ends the actions that a change has taken, and those that it has failed to take.</summary>
    public void RecordOutcome(ClusterRun run, Outcome outcome)
    {
        if (
            run.LastSnapshot?.Observed.Find(run.Desired.Manifest.Key) is not { } live
            || !ReadableClusters.Contains(live)
        )
            return;
        var failure = (outcome as Outcome.Failed)?.Message;
        statuses.Update(live, status =>
        {
            var results = status.Results ?? [];
            // The failure of a commit says nothing about an action that its change has completed.
            var ended = results
                .Where(result => result.EndedAt is null)
                .Select(result => End(result, run.IsRepair ? failure : null, outcome));
            var failed =
                from request in ClusterRequest.All
                let automatic = request.FindAutomatic(live)
                where failure is not null && automatic is not null
                let result = AutomaticActionResult.Of(automatic.Action, ActionOutcome.Failed)
                where !results.Any(known => known.IsSameAction(result) && known.Outcome != ActionOutcome.Failed)
                select End(result, failure, outcome);
            return ended.Concat(failed).Aggregate(status, (updated, result) => updated.WithResult(result));
        });
    }

    /// <summary>Also returns the record of a request that a user has removed or overwritten.</summary>
    private static AutomaticRequest? FindRecord(KubeObject live, ClusterRequest request)
    {
        try
        {
            var json = live.Annotation(request.ReasonAnnotation) ?? "null";
            return
                JsonSerializer.Deserialize<AutomaticRequest>(json, ResourceJson.Options)
                    is { Value: not null, Action: not null } record
                ? record
                : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private AutomaticActionResult End(AutomaticActionResult result, string? failure, Outcome outcome) =>
        result with
        {
            Outcome = failure is null ? result.Outcome : ActionOutcome.Failed,
            Message = failure,
            ClientImpact = outcome.Clients?.ToString(),
            EndedAt = Now,
        };
}
