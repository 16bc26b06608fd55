using System.ComponentModel;

namespace GitOpsKafka.Core.Resources.Statuses;

/// <summary>
/// The facts of a <see cref="Condition"/> that code needs, because no code may read its message. They are part of the
/// condition, so they have its field manager and end with it. Immutable.
/// </summary>
public sealed record ConditionDetails
{
    public const string Field = "details";

    [Description("The step of a change that waits.")]
    public string? Step { get; init; }

    [Description("What the step waits for.")]
    public string? WaitingFor { get; init; }

    [Description("Why the change is paused, and how to continue it.")]
    public string? Remedy { get; init; }

    [Description("The request of a worker that the reconciler confirms an irreversible change.")]
    public ConfirmationRequest? Confirmation { get; init; }

    [Description("The resource that holds the change, as kind/namespace/name.")]
    public string? Holder { get; init; }

    [Description("Why pods of the resource do not run.")]
    public PodFailure? Pods { get; init; }

    [Description("The reason before the server became unreachable.")]
    public string? LastKnownReason { get; init; }

    [Description("The message before the server became unreachable.")]
    public string? LastKnownMessage { get; init; }

    [Description("What blocks the change.")]
    public BlockDetails? Block { get; init; }
}
