namespace GitOpsKafka.Core.Balancing.Moves;

/// <summary>
/// The moves that bring the replicas to their desired placement. Equal inputs produce equal plans, regardless of their
/// order. Immutable.
/// </summary>
/// <param name="Moves">The moves, ordered by topic and partition. Each partition appears at most once.</param>
/// <param name="Blocked">
/// The topics for which a hard goal cannot be met, ordered by name. If a topic prevents a drain, the plan has no moves,
/// because copying data for a drain that cannot finish is wasted work.
/// </param>
public sealed record MovePlan(ImmutableArray<PartitionMove> Moves, ImmutableArray<BlockedTopic> Blocked)
{
    public bool IsEmpty => Moves.IsEmpty;

    /// <summary>The number of replicas to copy. Reordering replicas copies none.</summary>
    public int Replicas => Moves.Sum(move => move.Added.Length);

    public long Bytes => Moves.Sum(move => move.Bytes);
}

/// <summary>
/// A change of the brokers or the replica order of one partition. Immutable. Events serialize this type directly, so
/// any new property must be optional.
/// </summary>
/// <param name="From">The current replicas, with the preferred leader first.</param>
/// <param name="To">
/// The desired replicas, with the preferred leader first. Their number differs only if the replication factor changes.
/// </param>
/// <param name="Bytes">The total bytes to copy to all added replicas, or 0 if the size is unknown.</param>
/// <param name="Reason">
/// One line that names the goal, such as <c>broker 2 is drained</c>. Multiple reasons are joined by <c>; </c>.
/// </param>
public sealed record PartitionMove(
    string Topic,
    int Partition,
    ImmutableArray<int> From,
    ImmutableArray<int> To,
    long Bytes,
    string Reason
)
{
    /// <summary>The brokers that receive a replica.</summary>
    public ImmutableArray<int> Added => To.RemoveRange(From);

    /// <summary>The brokers that lose their replica.</summary>
    public ImmutableArray<int> Removed => From.RemoveRange(To);

    public PartitionId ToPartitionId() => new(Topic, Partition);

    /// <summary>Formats the move, such as <c>orders-3: 1, 2, 3 → 4, 2, 3 (broker 1 is drained)</c>.</summary>
    public override string ToString() =>
        $"{Topic}-{Partition}: {string.Join(", ", From)} → {string.Join(", ", To)} ({Reason})";
}

/// <summary>A topic for which a hard goal cannot be met. Immutable.</summary>
/// <param name="Reason">The obstacle, such as <c>replication factor 5 exceeds the 3 brokers that remain</c>.</param>
public sealed record BlockedTopic(string Topic, string Reason)
{
    public override string ToString() => $"{Topic}: {Reason}";
}
