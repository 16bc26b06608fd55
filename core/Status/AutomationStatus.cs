using System.ComponentModel;

namespace GitOpsKafka.Core.Status;

/// <summary>What the worker does for a resource without a commit. Immutable.</summary>
public sealed record AutomationStatus
{
    internal const int MaxResultsPerFeature = 3;

    [Description("For each feature, the last requested action and the action that is due next.")]
    public IReadOnlyList<AutomaticAction>? Actions { get; init; }

    [Description("Brokers that self-healing has drained. They get replicas again after they return.")]
    public IReadOnlyList<int>? DrainedBrokers { get; init; }

    [Description("The outcomes of the last three requested actions of each feature, newest first.")]
    public IReadOnlyList<AutomaticActionResult>? Results { get; init; }

    /// <returns>Null if the resource reports none, or if a newer worker has written an unknown value.</returns>
    public static AutomationStatus? Of(KubeObject live)
    {
        try
        {
            return live.Status.Read<AutomationStatus>("automation");
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>Adds a result, or replaces the earlier result of the same action.</summary>
    public AutomationStatus WithResult(AutomaticActionResult result) =>
        this with
        {
            Results =
            [
                .. (Results ?? [])
                    .Where(other => !other.IsSameAction(result))
                    .Prepend(result)
                    .OrderByDescending(other => other.RequestedAt)
                    .GroupBy(other => other.Feature)
                    .SelectMany(results => results.Take(MaxResultsPerFeature))
                    .OrderByDescending(other => other.RequestedAt),
            ],
        };
}

/// <summary>One automatic action. Immutable.</summary>
public sealed record AutomaticAction
{
    [Description("The feature that the action belongs to.")]
    public AutomationFeature Feature { get; init; }

    [Description(
        "Pending until its delay ends, Waiting while it is unsafe or impossible, Recommended in the mode "
            + "Recommend, and Requested once it has become a change."
    )]
    public ActionState State { get; init; }

    [Description("What the worker does, such as replace orders-brokers-1.")]
    public string Action { get; init; } = "";

    [Description("Why the action is needed.")]
    public string Reason { get; init; } = "";

    [Description("What the action waits for.")]
    public string? WaitingFor { get; init; }

    [Description("When the action entered its state.")]
    public DateTimeOffset Since { get; init; }
}

public enum AutomationFeature
{
    SelfHealing,
    VolumeGrowth,
    Rebalancing,
}

public enum ActionState
{
    Pending,
    Waiting,
    Recommended,
    Requested,
}
