using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Requests;

namespace GitOpsKafka.Worker.Clusters.Automation;

/// <summary>
/// Records in the status how automatic actions end. The reconciler sends the notifications, and it does not read the
/// outcomes in the event topic (decision 0048). Thread-safe.
/// </summary>
internal sealed class ActionResultRecorder(AutomationStatusCache statuses, WorkTracker work, TimeProvider time)
{
    private DateTimeOffset Now => DateTimeOffset.FromUnixTimeSeconds(time.GetUtcNow().ToUnixTimeSeconds());

    /// <summary>Adds the results in the records, and ends the actions whose change no worker applies any longer.</summary>
    public void Update(KubeObject live, ObservedState observed) => statuses.Update(live, status =>
        {
            status = status.WithRecords(live, observed);
            if (work.IsRunning(ResourceKinds.ResourceOf(live.Key)))
                return status;
            return (status.Results ?? [])
                .Where(result => result.EndedAt is null)
                .Aggregate(status, (updated, result) => updated.WithResult(result with { EndedAt = Now }));
        });

    /// <summary>Ends the actions that a change has taken, and those that it has failed to take.</summary>
    public void RecordOutcome(ClusterRun run, Outcome outcome)
    {
        if (run.LastSnapshot is null || run.Live is not { } live || !ReadableClusters.Contains(live))
            return;
        var failure = (outcome as Outcome.Failed)?.Message;
        statuses.Update(live, status =>
        {
            status = status.WithRecords(live, run.Observed);
            var results = status.Results ?? [];
            // The failure of a commit says nothing about an action that its change has completed.
            var ended = results
                .Where(result => result.EndedAt is null)
                .Select(result => End(result, run.IsRepair ? failure : null, outcome));
            var failed =
                from type in ClusterRequest.All
                from record in type.PendingIn(live, run.Observed)
                where failure is not null && record.Action is not null
                let result = AutomaticActionResult.Of(record.Action!, ActionOutcome.Failed)
                where !results.Any(known => known.IsSameAction(result) && known.Outcome != ActionOutcome.Failed)
                select End(result, failure, outcome);
            return ended.Concat(failed).Aggregate(status, (updated, result) => updated.WithResult(result));
        });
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
