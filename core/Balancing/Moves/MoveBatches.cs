namespace GitOpsKafka.Core.Balancing.Moves;

/// <summary>Selects batches of moves that are small enough to throttle and to cancel. Pure.</summary>
public static class MoveBatches
{
    /// <summary>
    /// Returns the moves to start next. Small moves come first, so that brokers are relieved early. A move that would
    /// overload a broker lets the moves of other brokers go first. Moves that copy nothing come last, so that preferred
    /// leaders change only when the data is in place. They form one batch of any size, because leaders are swapped in
    /// pairs, and a plan that is recomputed after half of a swap could undo it repeatedly.
    /// </summary>
    /// <param name="maxMoves">The maximum number of partitions that one batch copies, 1 or more.</param>
    /// <param name="maxBytes">
    /// The maximum number of bytes that one broker sends or receives in one batch. A single larger move still runs,
    /// alone on its brokers.
    /// </param>
    public static ImmutableArray<PartitionMove> Next(ImmutableArray<PartitionMove> moves, int maxMoves, long maxBytes)
    {
        var sorted = moves
            .OrderBy(move => move.Bytes)
            .ThenBy(move => move.Topic, StringComparer.Ordinal)
            .ThenBy(move => move.Partition)
            .ToImmutableArray();
        var copying = ImmutableArray.CreateBuilder<PartitionMove>();
        var inFlight = new Dictionary<int, long>();
        foreach (var move in sorted.Where(move => !move.Added.IsEmpty))
        {
            if (copying.Count >= maxMoves || !Fits(move, inFlight, maxBytes))
                continue;
            foreach (var (broker, bytes) in TransferLoad(move))
                inFlight[broker] = inFlight.GetValueOrDefault(broker) + bytes;
            copying.Add(move);
        }

        return copying.Count > 0 ? copying.ToImmutable() : sorted;
    }

    /// <summary>
    /// Returns whether the move fits into the batch. A move that exceeds the limit by itself fits if its brokers have
    /// nothing else to copy.
    /// </summary>
    private static bool Fits(PartitionMove move, Dictionary<int, long> inFlight, long maxBytes) =>
        TransferLoad(move)
            .All(load =>
                inFlight.GetValueOrDefault(load.Broker) is var bytes && (bytes == 0 || bytes + load.Bytes <= maxBytes)
            );

    /// <summary>
    /// Returns the bytes that each broker transfers for a move. The leader sends the data to each new replica.
    /// </summary>
    private static IEnumerable<(int Broker, long Bytes)> TransferLoad(PartitionMove move) =>
        move.Added.Select(broker => (broker, move.Bytes / move.Added.Length)).Prepend((move.From[0], move.Bytes));
}
