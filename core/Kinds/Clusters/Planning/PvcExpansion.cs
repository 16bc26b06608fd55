namespace GitOpsKafka.Core.Kinds.Clusters.Planning;

/// <summary>The current and the desired size of a node's PVC. Immutable.</summary>
/// <param name="StorageClass">Null if the volume has no storage class.</param>
/// <param name="Requested">The size that the PVC requests.</param>
/// <param name="Capacity">The size of its volume; null until the PVC is bound.</param>
/// <param name="State">
/// The condition that Kubernetes reports for an expansion in progress, such as <c>FileSystemResizePending</c>; null if
/// there is none.
/// </param>
public sealed record PvcExpansion(
    ObjectKey Pvc,
    string? StorageClass,
    Quantity Requested,
    Quantity? Capacity,
    Quantity Desired,
    string? State
)
{
    /// <summary>
    /// Whether the request must and can be increased. Kubernetes accepts a new size only for a bound PVC.
    /// </summary>
    public bool NeedsResizeRequest => Capacity is not null && Requested < Desired;

    public bool IsExpanded => Requested >= Desired && (Capacity is null || Capacity >= Desired);

    /// <summary>Returns text such as <c>data-0-orders-brokers-1 1Gi → 2Gi</c>.</summary>
    public override string ToString() => $"{Pvc.Name} {Capacity ?? Requested} → {Desired}";
}
