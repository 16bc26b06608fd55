namespace GitOpsKafka.Core.Status;

/// <summary>An automatic action with its result, as the CLI, the console and notifications show it. Immutable.</summary>
/// <param name="State">The name of an <see cref="ActionState"/> or of an <see cref="ActionOutcome"/>.</param>
/// <param name="Since">When the action entered that state.</param>
public sealed record ActionSummary(
    AutomationFeature Feature,
    string State,
    string Action,
    string Reason,
    DateTimeOffset Since
)
{
    /// <summary>Null if the action has not been requested.</summary>
    public DateTimeOffset? RequestedAt { get; init; }

    /// <summary>What the action waits for, or why it has failed.</summary>
    public string? Detail { get; init; }

    /// <summary>Null until the action has ended.</summary>
    public string? ClientImpact { get; init; }

    /// <summary>Returns the actions that are due, and then the requested ones, newest first.</summary>
    public static ImmutableArray<ActionSummary> Of(AutomationStatus? status)
    {
        if (status is null)
            return [];
        var summaries = (status.Results ?? []).Select(OfResult).Concat((status.Actions ?? []).Select(OfAction));
        return
        [
            .. summaries
                .DistinctBy(summary => (summary.Feature, summary.Action, summary.RequestedAt))
                .OrderByDescending(summary => summary.RequestedAt ?? DateTimeOffset.MaxValue),
        ];
    }

    /// <summary>Returns one line. The detail comes last, because it can be long.</summary>
    public string Describe() =>
        $"{State}: {Action}, because {Reason}"
        + (ClientImpact is null ? "" : $"; client impact: {ClientImpact}")
        + (Detail is null ? "" : $"; {Detail}");

    private static ActionSummary OfAction(AutomaticAction action) =>
        new(action.Feature, $"{action.State}", action.Action, action.Reason, action.Since)
        {
            RequestedAt = action.State == ActionState.Requested ? action.Since : null,
            Detail = action.WaitingFor is null ? null : $"waiting for {action.WaitingFor}",
        };

    private static ActionSummary OfResult(AutomaticActionResult result) =>
        new(
            result.Feature,
            result.EndedAt is null ? $"{ActionState.Requested}" : $"{result.Outcome}",
            result.Action,
            result.Reason,
            result.EndedAt ?? result.RequestedAt
        )
        {
            RequestedAt = result.RequestedAt,
            Detail = result.Message,
            ClientImpact = result.EndedAt is null ? null : result.ClientImpact ?? "not measured",
        };
}
