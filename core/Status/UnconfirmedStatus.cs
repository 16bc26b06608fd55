namespace GitOpsKafka.Core.Status;

/// <summary>
/// Changes the Ready condition of a resource to Unknown while its cluster is unreachable, and back afterward. The
/// details keep the last known reason and message, so the end of an outage needs no change for each resource. If the
/// resource differs after the outage, the reconciler detects that as drift. Pure.
/// </summary>
public static class UnconfirmedStatus
{
    public const string Reason = "ClusterUnreachable";

    private const string Ready = "Ready";

    public static bool IsReportedBy(KubeObject live) =>
        live.IsCondition(Ready, "Unknown") && Conditions.Of(live).Exists(IsUnconfirmed);

    /// <summary>Returns whether the resource is ready, or was ready when its cluster became unreachable.</summary>
    public static bool WasLastReady(KubeObject live) => live.IsConditionTrue(Ready) || IsReportedBy(live);

    /// <summary>Returns the reason of Ready before the outage, or null if the status reports no outage.</summary>
    public static string? LastKnownReason(KubeObject? live) =>
        live is not null && IsReportedBy(live) ? live.FindCondition(Ready)?.Details?.LastKnownReason : null;

    internal static string ReasonBeforeOutage(Condition condition) =>
        condition.Details?.LastKnownReason ?? condition.Reason;

    /// <summary>Returns the status during an outage, or null if the status makes no claim that needs one.</summary>
    public static JsonNode? Begin(KubeObject live, ResourceKey cluster, DateTimeOffset now)
    {
        if (OnlyCondition(live) is not { Type: Ready, Status: "True" } ready)
            return null;
        var message = $"{cluster} is unreachable, so the state is unknown; last known: {ready.Reason}: {ready.Message}";
        var unknown = Conditions.Next([], new Health.Unknown(Reason, message), live.Generation, now).Single();
        var details = new ConditionDetails { LastKnownReason = ready.Reason, LastKnownMessage = ready.Message };
        return WithConditions(live, [unknown with { Details = details }]);
    }

    /// <summary>Returns the status after an outage, or null if the status reports no outage.</summary>
    public static JsonNode? End(KubeObject live, DateTimeOffset now)
    {
        if (OnlyCondition(live) is not { } ready || !IsUnconfirmed(ready))
            return null;
        Health health = ready.Details is { LastKnownReason: { } reason } details
            ? new Health.Ready(reason, details.LastKnownMessage ?? "")
            : new Health.Retrying(Reason, "the state before the outage is unknown, so a worker checks it again")
            {
                IsRetryPending = true,
            };
        return WithConditions(live, Conditions.Next([], health, live.Generation, now));
    }

    private static bool IsUnconfirmed(Condition condition) =>
        condition is { Type: Ready, Status: "Unknown", Reason: Reason };

    /// <summary>Returns null while a change or a deletion owns the status. A block has its own writer.</summary>
    private static Condition? OnlyCondition(KubeObject live)
    {
        if (live.IsTerminating || !live.IsStatusCurrent)
            return null;
        var conditions = Conditions.Of(live).FindAll(condition => condition.Type != ReportedBlock.ConditionType);
        return conditions.Count == 1 ? conditions[0] : null;
    }

    private static JsonNode WithConditions(KubeObject live, IReadOnlyList<Condition> conditions)
    {
        var status = live.ToNode()["status"]!;
        status["conditions"] = JsonSerializer.SerializeToNode(conditions, ResourceJson.Options);
        return status;
    }
}
