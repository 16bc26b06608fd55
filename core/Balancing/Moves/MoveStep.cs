namespace GitOpsKafka.Core.Balancing.Moves;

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

    /// <summary>Why Kafka has not started or canceled the other reassignments that the step has tried.</summary>
    public ImmutableArray<PartitionError> Errors { get; init; } = [];

    /// <param name="plan">The plan that was computed from the same view.</param>
    /// <param name="cancelFor">
    /// The request that the plan fulfills, to cancel the conflicting moves of an earlier one; null to cancel none.
    /// </param>
    /// <param name="bytesPerSecond">The rate at which one broker may send or receive, or null for no limit.</param>
    public static MoveStep Next(KafkaPlacementView view, MovePlan plan, BalanceRequest? cancelFor, long? bytesPerSecond)
    {
        ImmutableArray<PartitionId> conflicting = cancelFor is null
            ? []
            : [.. view.Reassignments.Where(move => ConflictsWith(move, cancelFor)).Select(move => move.Partition)];
        var maxBytes = bytesPerSecond * MaxBatchSeconds ?? long.MaxValue;
        return !conflicting.IsEmpty ? new Cancel(conflicting)
            : !view.Reassignments.IsEmpty ? new Wait(view.Reassignments)
            : plan.IsEmpty ? new Finish()
            : new Begin(MoveBatches.Next(plan.Moves, MaxConcurrentMoves, maxBytes));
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

    /// <param name="Moves">
    /// The moves that run concurrently. Either all copy data or none does. Empty only if all have failed.
    /// </param>
    public sealed record Begin(ImmutableArray<PartitionMove> Moves) : MoveStep
    {
        public Begin ExceptFailed(ImmutableArray<PartitionError> errors) =>
            new([.. Moves.ExceptBy(errors.Select(error => error.Partition), move => move.ToPartitionId())])
            {
                Errors = Errors.AddRange(errors),
            };
    }

    /// <summary>All replicas are in their desired place.</summary>
    public sealed record Finish : MoveStep;
}
