using System.ComponentModel;

namespace GitOpsKafka.Core.Status;

/// <summary>How a requested <see cref="AutomaticAction"/> has ended. Immutable.</summary>
public sealed record AutomaticActionResult
{
    [Description("The feature that the action belongs to.")]
    public AutomationFeature Feature { get; init; }

    [Description("What the worker has requested, such as replace orders-brokers-1.")]
    public string Action { get; init; } = "";

    [Description("Why the action was needed.")]
    public string Reason { get; init; } = "";

    [Description("When the action was requested.")]
    public DateTimeOffset RequestedAt { get; init; }

    [Description("How the action has ended. A failed action can be retried, which replaces its result.")]
    public ActionOutcome Outcome { get; init; }

    [Description("Why the action has failed.")]
    public string? Message { get; init; }

    [Description(
        "What the canary measured during the change that took the action. It can be absent after a crash of the worker."
    )]
    public string? ClientImpact { get; init; }

    [Description("When the action has ended. Absent while the change that took it is still in progress.")]
    public DateTimeOffset? EndedAt { get; init; }

    public static AutomaticActionResult Of(AutomaticAction requested, ActionOutcome outcome) =>
        new()
        {
            Feature = requested.Feature,
            Action = requested.Action,
            Reason = requested.Reason,
            RequestedAt = requested.Since,
            Outcome = outcome,
        };

    public bool IsSameAction(AutomaticActionResult other) =>
        (Feature, Action, RequestedAt) == (other.Feature, other.Action, other.RequestedAt);
}

public enum ActionOutcome
{
    Completed,
    Canceled,
    Failed,
}
