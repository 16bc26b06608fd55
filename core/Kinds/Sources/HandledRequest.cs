using System.ComponentModel;

namespace GitOpsKafka.Core.Kinds.Sources;

/// <summary>The result of a request to fetch and reconcile a source immediately. Immutable.</summary>
public sealed record HandledRequest
{
    [Description("The value of the annotation gitopskafka.io/reconcile-requested-at that was handled.")]
    public string? RequestedAt { get; init; }

    [Description("Number of changes that are requested and not complete.")]
    public int? PendingChanges { get; init; }

    [Description("Number of changes that are blocked or have failed.")]
    public int? BlockedChanges { get; init; }

    [Description("False while this result is still updated, because changes, retries or the drift check are running.")]
    public bool? Final { get; init; }

    [Description("The first 50 resources that are not known to match the commit.")]
    public IReadOnlyList<UnappliedResource>? Unapplied { get; init; }
}
