namespace GitOpsKafka.Queries.Resources;

/// <summary>
/// A short summary of the state of a live resource, derived from its conditions as kstatus does. Immutable. Source:
/// https://github.com/kubernetes-sigs/cli-utils/blob/master/pkg/kstatus/README.md.
/// </summary>
public sealed record ResourceState(string Name, StatusLevel Level, string Reason, string Message)
{
    public static ResourceState Of(KubeObject live)
    {
        if (live.IsTerminating)
            return OfTerminating(live);
        var state = OfConditions(live);
        if (!Suspension.IsActive(live))
            return state;
        var message = state.Name == "ready" ? "no changes are applied until it is resumed" : state.Message;
        return state with { Name = "suspended", Level = StatusLevel.Warning, Message = message };
    }

    /// <summary>A delayed deletion works as intended, but its deadline needs attention.</summary>
    internal static StatusLevel LevelOfBlock(string reason) =>
        DeletionDelays.IsCauseOf(reason) ? StatusLevel.Warning : StatusLevel.Error;

    private static string NameOfBlock(KubeObject live, string reason) =>
        DeletionDelays.IsCauseOf(reason) && !DeletionDelays.HasNoEnd(live) ? "delayed" : "blocked";

    private static ResourceState OfConditions(KubeObject live)
    {
        if (live.FindCondition("Ready") is not { } ready)
            return new ResourceState("unknown", StatusLevel.Warning, "", "no status has been reported yet");
        var (name, level) = Classify(live, ready);
        // The resource is ready with its last applied spec, but a newer change is blocked.
        return name == "ready" && ReportedBlock.Of(live) is { Reason: var reason }
            ? new ResourceState(
                NameOfBlock(live, reason.Code),
                LevelOfBlock(reason.Code),
                reason.Code,
                reason.Explanation
            )
            : new ResourceState(name, level, ready.Reason, ready.Message);
    }

    /// <summary>
    /// Returns the state of a terminating resource. A cluster reports the progress of its deletion. Conditions from
    /// before the deletion are ignored.
    /// </summary>
    private static ResourceState OfTerminating(KubeObject live)
    {
        if (live.FindCondition("Ready") is { Reason: "Deleting" or "DeletionProtected" } ready)
        {
            var level = live.IsConditionTrue("Stalled") ? StatusLevel.Error : StatusLevel.Warning;
            return new ResourceState("terminating", level, ready.Reason, ready.Message);
        }

        return
            ReportedBlock.Of(live) is { Reason: { Code: not TerminatingResources.Code } reason } block
            && block.Since >= live.At("metadata", "deletionTimestamp")?.GetDateTimeOffset()
            ? new ResourceState("terminating", LevelOfBlock(reason.Code), reason.Code, reason.Explanation)
            : new ResourceState("terminating", StatusLevel.Warning, "Deleting", "");
    }

    private static (string Name, StatusLevel Level) Classify(KubeObject live, LiveCondition ready)
    {
        // The conditions describe an older generation.
        if ((live.ObservedGeneration ?? 0) != live.Generation)
            return ("waiting", StatusLevel.Warning);
        if (live.IsConditionTrue("Stalled"))
            return ("stalled", StatusLevel.Error);
        return (ready.Status, live.IsConditionTrue("Reconciling")) switch
        {
            ("False", true) => ("retrying", StatusLevel.Error),
            (_, true) => ("reconciling", StatusLevel.Warning),
            ("True", _) => ("ready", StatusLevel.Success),
            ("False", _) => ("not ready", StatusLevel.Error),
            _ => ("unknown", StatusLevel.Warning),
        };
    }
}
