namespace GitOpsKafka.Core.Balancing.Moves;

/// <summary>The remaining work of the moves that are in progress or not yet started. Immutable.</summary>
/// <param name="Partitions">The number of partitions that copy data.</param>
/// <param name="Bytes">The bytes still to copy, as far as the sizes are known.</param>
/// <param name="Moving">The partitions in progress, ordered by remaining bytes, largest first.</param>
public sealed record RemainingMoves(int Partitions, long Bytes, ImmutableArray<PartitionId> Moving)
{
    /// <summary>The number of partitions that are listed by name. The rest are only counted.</summary>
    private const int MaxListedNames = 3;

    /// <summary>
    /// The partitions in progress for display, such as <c>orders-3, orders-5 and 12 more</c>. Empty if no move is in
    /// progress.
    /// </summary>
    public string MovingSummary => Print.List(Moving, MaxListedNames);

    /// <param name="plan">The plan that was computed from the same view. It excludes the moves in progress.</param>
    public static RemainingMoves Of(KafkaPlacementView view, MovePlan plan)
    {
        var sizes = ReplicaSizes(view.LogDirs);
        var inProgress = view
            .Reassignments.Where(move => !move.Adding.IsEmpty)
            .Select(move => (move.Partition, Bytes: RemainingBytes(move, sizes[move.Partition])))
            .ToList();
        return new RemainingMoves(
            inProgress.Count + plan.Moves.Count(move => !move.Added.IsEmpty),
            inProgress.Sum(move => move.Bytes) + plan.Bytes,
            [
                .. inProgress
                    .OrderByDescending(move => move.Bytes)
                    .ThenBy(move => move.Partition.Topic, StringComparer.Ordinal)
                    .ThenBy(move => move.Partition.Number)
                    .Select(move => move.Partition),
            ]
        );
    }

    /// <summary>Returns the replica sizes of each partition, from the brokers that reported them.</summary>
    internal static ILookup<PartitionId, (int Broker, PartitionId Partition, long Bytes)> ReplicaSizes(
        ImmutableSortedDictionary<int, Observed<ImmutableArray<LogDirContents>>> logDirs
    ) =>
        logDirs
            .SelectMany(broker =>
                broker.Value is Observed<ImmutableArray<LogDirContents>>.Known known
                    ? known
                        .Value.SelectMany(directory => directory.Replicas)
                        .Where(replica => !replica.IsFuture)
                        .Select(replica => (Broker: broker.Key, replica.Partition, replica.Bytes))
                    : []
            )
            .ToLookup(replica => replica.Partition);

    private static long RemainingBytes(
        ReassignmentView move,
        IEnumerable<(int Broker, PartitionId Partition, long Bytes)> replicas
    )
    {
        var fullSize = replicas.Select(replica => replica.Bytes).DefaultIfEmpty().Max();
        return move.Adding.Sum(broker =>
            fullSize
            - replicas
                .Where(replica => replica.Broker == broker)
                .Select(replica => replica.Bytes)
                .DefaultIfEmpty()
                .Max()
        );
    }
}
