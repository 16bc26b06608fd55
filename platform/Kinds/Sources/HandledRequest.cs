using System.ComponentModel;

namespace GitOpsKafka.Platform.Kinds.Sources;

/// <summary>The result of a request to fetch and reconcile a source immediately. Immutable.</summary>
public sealed record HandledRequest
{
    [Description("The value of the annotation gitopskafka.io/reconcile-requested-at that was handled.")]
    public string? RequestedAt { get; init; }

    [Description(
        "Number of changes that are requested and not complete. The counts are updated until this number is 0."
    )]
    public int? PendingChanges { get; init; }

    [Description("Number of changes that are blocked.")]
    public int? BlockedChanges { get; init; }
}
