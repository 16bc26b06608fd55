namespace GitOpsKafka.Core.Contracts;

/// <summary>A partition reassignment that is in progress. Immutable. Source: KIP-455.</summary>
/// <param name="Replicas">All current replicas, including those that are being added or removed.</param>
/// <param name="Adding">The replicas that have not caught up yet.</param>
/// <param name="Removing">The replicas that are removed when the others have caught up.</param>
public sealed record ReassignmentView(
    PartitionId Partition,
    ImmutableArray<int> Replicas,
    ImmutableArray<int> Adding,
    ImmutableArray<int> Removing
)
{
    /// <summary>The replicas after the reassignment. The first is the preferred leader.</summary>
    public ImmutableArray<int> TargetReplicas => Replicas.RemoveRange(Removing);
}
