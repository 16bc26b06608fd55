using System.Collections.Immutable;
using GitOpsKafka.Contracts;
using GitOpsKafka.Platform.Observation;

namespace GitOpsKafka.Platform.Balancing;

/// <summary>
/// The next step in applying a move plan. It is derived from the reassignments in progress, so a worker can be killed
/// at any point and another worker can continue. A closed hierarchy. Immutable.
/// </summary>
public closed record MoveStep
{
    /// <summary>
    /// Limits a batch to a few minutes of copying at any throttle rate, so that it can be canceled and does not block
    /// other changes for long.
    /// </summary>
    private const int MaxBatchSeconds = 300;

    /// <summary>
    /// The maximum number of partitions that move concurrently. Each one adds bookkeeping on the controller and the
    /// brokers.
    /// </summary>
    private const int MaxConcurrentMoves = 100;

    /// <param name="plan">The plan that was computed from the same view.</param>
    /// <param name="request">The request that the plan fulfills.</param>
    /// <param name="bytesPerSecond">The rate at which one broker may send or receive, or null for no limit.</param>
    /// <param name="canCancel">Whether to cancel conflicting moves that were started for an earlier request.</param>
    public static MoveStep Next(
        KafkaPlacementView view,
        MovePlan plan,
        BalanceRequest request,
        long? bytesPerSecond,
        bool canCancel
    )
    {
        ImmutableArray<PartitionId> conflicting = canCancel
            ? [.. view.Reassignments.Where(move => ConflictsWith(move, request)).Select(move => move.Partition)]
            : [];
        var maxBytes = bytesPerSecond * MaxBatchSeconds ?? long.MaxValue;
        return !conflicting.IsEmpty ? new Cancel(conflicting)
            : !view.Reassignments.IsEmpty ? new Wait(view.Reassignments)
            : plan.IsEmpty ? new Finish()
            : new Begin(new MoveBatch(MoveBatches.Next(plan.Moves, MaxConcurrentMoves, maxBytes)));
    }

    /// <summary>
    /// Returns whether a move adds a replica to a broker that must be drained, or removes one from a broker that must
    /// be filled.
    /// </summary>
    private static bool ConflictsWith(ReassignmentView move, BalanceRequest request) =>
        move.Adding.Any(request.Drain.Contains)
        || (move.Removing.Any(request.Fill.Contains) && !move.Adding.Any(request.Fill.Contains));

    /// <summary>Cancels reassignments. The partitions keep their original replicas, so no data is copied.</summary>
    public sealed record Cancel(ImmutableArray<PartitionId> Partitions) : MoveStep;

    public sealed record Wait(ImmutableArray<ReassignmentView> Moving) : MoveStep;

    public sealed record Begin(MoveBatch Batch) : MoveStep;

    /// <summary>All replicas are in their desired place.</summary>
    public sealed record Finish : MoveStep;
}
