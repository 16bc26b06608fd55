using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Core.Kinds.Clusters.Requests;

/// <summary>Copies the results of automatic actions from their records to the status of a cluster. Pure.</summary>
public static class ActionResults
{
    /// <summary>
    /// Adds the results that the status lacks. A completed action has no end yet, because clients are still affected
    /// while a replaced node starts.
    /// </summary>
    /// <returns>The same instance if nothing is missing.</returns>
    public static AutomationStatus WithRecords(this AutomationStatus status, KubeObject live, ObservedState observed)
    {
        var finished =
            from request in ClusterRequest.All
            from record in request.RecordsOf(live, observed)
            where record.IsFinished
            select record;
        return finished.OrderBy(record => record.Status.Since).Aggregate(status, Add);
    }

    private static AutomationStatus Add(AutomationStatus status, KafkaOperation record)
    {
        if (record.Action is not { } action)
            return status;
        var isCompleted = record.Status.Phase == OperationPhase.Succeeded;
        var result = isCompleted
            ? AutomaticActionResult.Of(action, ActionOutcome.Completed)
            : AutomaticActionResult.Of(action, ActionOutcome.Canceled) with
            {
                EndedAt = record.Status.Since,
            };
        if (!IsMissing(status, result, record.Status.Since))
            return status;

        // After a change of worker, the loop may never have seen the request in its cache.
        if (isCompleted)
            status = status.WithRequest(record);
        else if (record.Status.Phase == OperationPhase.Withdrawn)
            status = status.WithoutRequest(record);
        return status.WithResult(result);
    }

    /// <summary>The change can fail after the operation, whereas an earlier failure was retried.</summary>
    private static bool IsMissing(AutomationStatus status, AutomaticActionResult result, DateTimeOffset finishedAt)
    {
        var results = (status.Results ?? []).Where(known => known.Feature == result.Feature).ToList();
        return results.Find(result.IsSameAction) is { } same
            ? same.Outcome == ActionOutcome.Failed && same.EndedAt < finishedAt
            : results.Count(known => known.RequestedAt >= result.RequestedAt) < AutomationStatus.MaxResultsPerFeature;
    }
}
