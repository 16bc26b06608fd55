namespace GitOpsKafka.Core.Status;

/// <summary>Adds the problems of a resource's pods to its conditions. Pure.</summary>
public static class PodCauses
{
    /// <summary>The maximum number of problems that a message names. The rest are counted.</summary>
    private const int MaxListed = 3;

    /// <summary>Adds the problems to each condition that says why the resource is not ready.</summary>
    /// <param name="problems">
    /// May be empty. Earlier problems are always removed, because a status can repeat the previous condition.
    /// </param>
    public static JsonElement AddTo(JsonElement status, IReadOnlyList<PodProblem> problems)
    {
        if (!status.TryGetProperty("conditions", out var conditions) || conditions.ValueKind != JsonValueKind.Array)
            return status;
        JsonObject? changed = null;
        foreach (var (index, json) in conditions.EnumerateArray().Index())
        {
            var live = new LiveCondition(json);
            if (!ExplainsUnreadiness(live) || (problems.Count == 0 && live.Details?.Pods is null))
                continue;
            var desired = WithProblems(json.Deserialize<Condition>(ResourceJson.Options)!, problems);
            changed ??= JsonObject.Create(status)!;
            changed["conditions"]![index] = JsonSerializer.SerializeToNode(desired, ResourceJson.Options);
        }

        return changed is null ? status : JsonSerializer.SerializeToElement(changed);
    }

    /// <summary>Returns the problems that the status of a resource reports, or null if it reports none.</summary>
    public static PodFailure? ReportedBy(KubeObject live) => live.FindCondition("Ready")?.Details?.Pods;

    private static Condition WithProblems(Condition condition, IReadOnlyList<PodProblem> problems)
    {
        var summary = condition.MessageWithoutPods();
        var failure = Combine(summary, [.. problems.Where(problem => problem.Describe() != summary)]);
        var details = (condition.Details ?? new ConditionDetails()) with { Pods = failure };
        return condition with
        {
            Message = failure?.AppendTo(summary) ?? summary,
            Details = details == new ConditionDetails() ? null : details,
        };
    }

    /// <summary>Gives the next step of the first problem only, because the pods tend to fail alike.</summary>
    private static PodFailure? Combine(string summary, List<PodProblem> problems)
    {
        if (problems.Count == 0)
            return null;
        var causes = string.Join(", and ", problems.Take(MaxListed).Select(problem => problem.Cause));
        var more = problems.Count > MaxListed ? $", and {problems.Count - MaxListed} more" : "";
        return new PodFailure
        {
            Summary = summary,
            Cause = causes + more,
            NextStep = problems[0].NextStep,
        };
    }

    private static bool ExplainsUnreadiness(LiveCondition condition) =>
        condition.HasType("Ready")
            ? !condition.HasStatus("True")
            : condition.HasType("Reconciling") || condition.HasType("Stalled");
}
