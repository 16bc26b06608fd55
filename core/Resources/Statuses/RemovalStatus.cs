using System.ComponentModel;

namespace GitOpsKafka.Core.Resources.Statuses;

/// <summary>
/// The state of a deletion that waits. The condition Blocked reports it, and is written and removed with it. Immutable.
/// </summary>
public sealed record RemovalStatus
{
    public const string Field = "removal";

    internal const string FieldDescription = "The state of a deletion that is delayed or blocked.";

    [Description("The reason why the deletion waits.")]
    public string Reason { get; init; } = "";

    [Description("Time since which a change of the resource has been blocked, or at which its deletion delay started.")]
    public DateTimeOffset? Since { get; init; }

    [Description("True if the deletion delay has started. Only then does gitopskafka.io/delete-at count.")]
    public bool? Delayed { get; init; }

    [Description("The end of the deletion delay. An earlier time in gitopskafka.io/delete-at is invalid.")]
    public DateTimeOffset? NotBefore { get; init; }

    [Description("Why the record of the delayed deletion keeps the object, whatever the deadline is.")]
    public DelayHold? Hold { get; init; }

    [Description("For a topic, its ID at the start of the delay, or none. A topic with another ID is not deleted.")]
    public string? ObjectId { get; init; }
}
