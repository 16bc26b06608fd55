using System.ComponentModel;

namespace GitOpsKafka.Core.Resources.Statuses;

/// <summary>A worker's request for a fetch that shows whether Git still has a change. Immutable.</summary>
public sealed record ConfirmationRequest
{
    [Description("Time of the request, which only identifies it.")]
    public DateTimeOffset RequestedAt { get; init; }

    [Description("True if the source has no status, so that the reconciler must respond with an event.")]
    public bool NeedsEvent { get; init; }
}
