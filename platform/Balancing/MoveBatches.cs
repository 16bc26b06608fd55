using System.Collections.Immutable;
using GitOpsKafka.Contracts;

namespace GitOpsKafka.Platform.Balancing;

/// <summary>Splits a plan into batches that are small enough to throttle and to cancel. Pure.</summary>
public static class MoveBatches
{
    /// <summary>
    /// Splits the moves into batches. Small moves come first, so that brokers are relieved early. A move that would
    /// overload a broker lets the moves of other brokers go first. Moves that copy nothing come last, so that preferred
    /// leaders change only when the data is in place. They form one batch of any size, because leaders are swapped in
    /// pairs, and a plan that is recomputed after half of a swap could undo it repeatedly.
    /// </summary>
    /// <returns>Batches that contain every move exactly once.</returns>
    public static ImmutableArray<MoveBatch> Split(ImmutableArray<PartitionMove> moves, BatchLimits limits)
    {
        var batches = ImmutableArray.CreateBuilder<MoveBatch>();
        var pending = moves
            .OrderBy(move => move.Added.IsEmpty)
            .ThenBy(move => move.Bytes)
            .ThenBy(move => move.Topic, StringComparer.Ordinal)
            .ThenBy(move => move.Partition)
            .ToList();
        while (pending.Count > 0)
            batches.Add(TakeBatch(pending, limits));
        return batches.ToImmutable();
    }

    private static MoveBatch TakeBatch(List<PartitionMove> pending, BatchLimits limits)
    {
        var batch = ImmutableArray.CreateBuilder<PartitionMove>();
        var inFlight = new Dictionary<int, long>();
        var isCopying = !pending[0].Added.IsEmpty;
        var maxMoves = isCopying ? Math.Max(1, limits.Moves) : int.MaxValue;
        pending.RemoveAll(move =>
        {
            if (batch.Count >= maxMoves || move.Added.IsEmpty == isCopying || !Fits(move, inFlight, limits))
                return false;
            foreach (var (broker, bytes) in TransferLoad(move))
                inFlight[broker] = inFlight.GetValueOrDefault(broker) + bytes;
            batch.Add(move);
            return true;
        });
        return new MoveBatch(batch.ToImmutable());
    }

    /// <summary>
    /// Returns whether the move fits into the batch. A move that exceeds the limit by itself fits if its brokers have
    /// nothing else to copy.
    /// </summary>
    private static bool Fits(PartitionMove move, Dictionary<int, long> inFlight, BatchLimits limits) =>
        TransferLoad(move)
            .All(load =>
                inFlight.GetValueOrDefault(load.Broker) is var bytes
                && (bytes == 0 || bytes + load.Bytes <= limits.BytesPerBroker)
            );

    /// <summary>
    /// Returns the bytes that each broker transfers for a move. The leader sends the data to each new replica.
    /// </summary>
    private static IEnumerable<(int Broker, long Bytes)> TransferLoad(PartitionMove move) =>
        move.Added.IsEmpty
            ? []
            : move.Added.Select(broker => (broker, move.Bytes / move.Added.Length)).Prepend((move.From[0], move.Bytes));
}

/// <summary>The limits on concurrent moves. Immutable.</summary>
/// <param name="Moves">The maximum number of partitions that one batch copies, 1 or more.</param>
/// <param name="BytesPerBroker">
/// The maximum number of bytes that one broker sends or receives in one batch. A single larger move still runs, alone
/// on its brokers.
/// </param>
public sealed record BatchLimits(int Moves, long BytesPerBroker);

/// <summary>The moves that run concurrently. Immutable.</summary>
/// <param name="Moves">Never empty. Either all moves copy data or none does.</param>
public sealed record MoveBatch(ImmutableArray<PartitionMove> Moves)
{
    /// <summary>Returns the moves that started, given the errors that Kafka returned for the batch.</summary>
    public ImmutableArray<PartitionMove> ExceptFailed(ImmutableArray<PartitionError> errors) =>
        [
            .. Moves.ExceptBy(errors.Select(error => error.Partition), move => new PartitionId(
                move.Topic,
                move.Partition
            )),
        ];
}
