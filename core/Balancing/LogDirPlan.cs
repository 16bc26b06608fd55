namespace GitOpsKafka.Core.Balancing;

/// <summary>The moves between the log directories of one broker. Immutable.</summary>
/// <param name="Moves">The moves that have not started. A move within one directory cancels a copy.</param>
/// <param name="Copying">The moves in progress, each with the bytes that it has left.</param>
public sealed record LogDirPlan(ImmutableArray<LogDirMove> Moves, ImmutableArray<LogDirMove> Copying)
{
    /// <summary>The size of the replicas that must move and fit in no directory.</summary>
    public long BytesWithoutRoom { get; init; }

    /// <summary>The size of the incomplete copies.</summary>
    public long BytesCopied { get; init; }

    public IEnumerable<LogDirMove> Remaining => Moves.Concat(Copying);

    public long Bytes => Remaining.Sum(move => move.Bytes) + BytesWithoutRoom;

    public bool IsEmpty => Moves.IsEmpty && Copying.IsEmpty;
}

/// <summary>The move of one replica from the path of one log directory to another. Immutable.</summary>
public sealed record LogDirMove(PartitionId Partition, string From, string To, long Bytes);
