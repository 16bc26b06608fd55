namespace GitOpsKafka.Core.Planning;

/// <summary>The safety limits of a plan. Immutable.</summary>
public sealed record PlanPolicy
{
    public static PlanPolicy Default { get; } = new();

    /// <summary>
    /// Whether to delete the resources that this source applied and no longer contains. The default is true.
    /// </summary>
    public bool Prune { get; init; } = true;

    /// <summary>
    /// The maximum number of deletions in one plan. If there are more, all deletions are blocked. The default is 10.
    /// </summary>
    public int MaxDeletes { get; init; } = 10;

    /// <summary>
    /// Whether to reconcile the resources that are not managed by Git. If several reconcilers share a Kubernetes
    /// cluster, only one of them should. The default is true.
    /// </summary>
    public bool ReconcileUnmanaged { get; init; } = true;

    /// <summary>Whether to block every planned change. The default is false.</summary>
    public bool IsPaused { get; init; }

    /// <summary>Whether to revert drift instead of only reporting it. The default is true.</summary>
    public bool RestoreDrift { get; init; } = true;

    /// <summary>The resources that GitOpsKafka itself depends on; null if there are none.</summary>
    public ISystemResources? SystemResources { get; init; }
}
