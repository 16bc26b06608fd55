using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Clients.Kafka.Moving;

/// <summary>
/// Applies a reassignment plan to one Kafka cluster, one step at a time: a batch, its throttle, and finally the
/// preferred leader election. Use one instance per run. Not thread-safe.
/// </summary>
/// <param name="bytesPerSecond">
/// The replication rate at which each broker may send or receive; null for no limit.
/// </param>
public sealed class ReplicaMover(IKafkaAdmin kafka, long? bytesPerSecond)
{
    /// <summary>
    /// The maximum number of partitions in one request. A KRaft controller rejects a request that produces more than
    /// 10,000 records, and only far smaller requests finish within the timeout. Source: MAX_RECORDS_PER_USER_OP in
    /// Kafka's QuorumController.
    /// </summary>
    private const int MaxPartitionsPerRequest = 2_000;

    /// <summary>Kafka's UNKNOWN_SERVER_ERROR.</summary>
    private const int UnknownServerError = -1;

    /// <summary>
    /// The topics that list throttled replicas, or null if that is uncertain. It is uncertain after each batch starts,
    /// because another mover that finished at the same moment has removed this throttle too.
    /// </summary>
    private ImmutableArray<string>? _throttledTopics;

    private bool _isIdle;

    public ReplicaThrottle Throttle { get; } = new(kafka);

    /// <summary>The rate limit that this instance was created with.</summary>
    public long? BytesPerSecond => bytesPerSecond;

    /// <summary>
    /// Removes the throttle of the last batch when the next batch does not follow soon. Otherwise the moved replicas
    /// would catch up after an outage only at the throttled rate.
    /// </summary>
    /// <exception cref="ServerApiException">A request to Kafka failed.</exception>
    public async Task IdleAsync(KafkaPlacementView view, CancellationToken cancellationToken)
    {
        if (_isIdle)
            return;
        _throttledTopics = null;
        await Throttle.RemoveAsync(MoveThrottle.TopicsOf(view), cancellationToken);
        _isIdle = true;
    }

    /// <summary>Takes the next step of the plan.</summary>
    /// <param name="view">The current placement, from which <paramref name="plan"/> was computed.</param>
    /// <param name="cancelFor">
    /// Cancels the reassignments of an earlier request that conflict with this one. Set it only until they are
    /// canceled, because a reassignment that this plan needs can look like one of those.
    /// </param>
    /// <returns>The step that was taken. It has only the moves that Kafka has started or canceled.</returns>
    /// <exception cref="ServerApiException">
    /// A request to Kafka failed. Observe the placement again and retry.
    /// </exception>
    public async Task<MoveStep> TakeStepAsync(
        KafkaPlacementView view,
        MovePlan plan,
        BalanceRequest? cancelFor,
        CancellationToken cancellationToken
    )
    {
        _isIdle = false;
        var step = MoveStep.Next(view, plan, cancelFor, bytesPerSecond);
        switch (step)
        {
            case MoveStep.Cancel cancel:
                var errors = await kafka.CancelReassignmentsAsync(cancel.Partitions, cancellationToken);
                var canceled = cancel.Partitions.RemoveRange(errors.Select(error => error.Partition));
                if (!canceled.IsEmpty)
                    return new MoveStep.Cancel(canceled) { Errors = errors };
                // Kafka rejects a cancellation while only the new replicas are in sync, and continues to copy.
                await ThrottleAsync(view, view.Reassignments, cancellationToken);
                return new MoveStep.Wait(view.Reassignments) { Errors = errors };
            case MoveStep.Wait wait:
                await ThrottleAsync(view, wait.Moving, cancellationToken);
                return step;
            case MoveStep.Begin begin:
                var unplaced = await LogDirReservations.ReserveAsync(kafka, view, begin.Moves, cancellationToken);
                var placed = begin.ExceptFailed(unplaced);
                return placed.Moves.IsEmpty
                    ? placed
                    : placed.ExceptFailed(await BeginAsync(view, placed.Moves, cancellationToken));
            default:
                await FinishAsync(view, cancellationToken);
                return step;
        }
    }

    /// <summary>
    /// Updates the throttle so that it excludes replicas that have finished moving. Otherwise such a replica would
    /// catch up after an outage only at the throttled rate.
    /// </summary>
    private async Task ThrottleAsync(
        KafkaPlacementView view,
        ImmutableArray<ReassignmentView> moving,
        CancellationToken cancellationToken
    )
    {
        ImmutableArray<string> topics =
        [
            .. moving.Select(move => move.Partition.Topic).Distinct(StringComparer.Ordinal),
        ];
        if (_throttledTopics is { } throttled)
            await Throttle.SetThrottledReplicasAsync(
                [.. throttled.Union(topics, StringComparer.Ordinal)],
                moving,
                cancellationToken
            );
        else
            await Throttle.SetAsync(bytesPerSecond, MoveThrottle.TopicsOf(view), moving, cancellationToken);
        _throttledTopics = topics;
    }

    /// <summary>
    /// Sets the throttle and then starts the batch, because an unthrottled reassignment would use all bandwidth. A
    /// batch that only changes preferred leaders needs no throttle.
    /// </summary>
    private async Task<ImmutableArray<PartitionError>> BeginAsync(
        KafkaPlacementView view,
        ImmutableArray<PartitionMove> batch,
        CancellationToken cancellationToken
    )
    {
        _throttledTopics = null;
        if (!batch[0].Added.IsEmpty)
            await Throttle.SetAsync(
                bytesPerSecond,
                MoveThrottle.TopicsOf(view),
                [.. MoveThrottle.ToReassignments(batch)],
                cancellationToken
            );
        var placements = batch.Select(move => new PartitionPlacement(move.ToPartitionId(), move.To));
        return await ReassignAsync([.. placements.Chunk(MaxPartitionsPerRequest)], cancellationToken);
    }

    /// <summary>
    /// Submits a batch in chunks. After the first chunk, the rest is submitted even during shutdown, because half a
    /// batch can leave the brokers less balanced than before.
    /// </summary>
    /// <returns>
    /// The partition errors. If Kafka becomes unreachable midway, the unsent partitions are returned as errors instead
    /// of an exception, because the caller must report the reassignments that did start.
    /// </returns>
    private async Task<ImmutableArray<PartitionError>> ReassignAsync(
        PartitionPlacement[][] chunks,
        CancellationToken cancellationToken
    )
    {
        var errors = (await kafka.ReassignAsync(chunks[0], cancellationToken)).ToList();
        for (var index = 1; index < chunks.Length; index++)
        {
            try
            {
                errors.AddRange(await kafka.ReassignAsync(chunks[index], CancellationToken.None));
            }
            catch (ServerApiException failure)
            {
                return
                [
                    .. errors,
                    .. chunks
                        .Skip(index)
                        .SelectMany(unsent => unsent)
                        .Select(unsent => new PartitionError(
                            unsent.Partition,
                            failure.Code ?? UnknownServerError,
                            failure.Message
                        )),
                ];
            }
        }

        return [.. errors];
    }

    private async Task FinishAsync(KafkaPlacementView view, CancellationToken cancellationToken)
    {
        await Throttle.RemoveAsync(MoveThrottle.TopicsOf(view), cancellationToken);
        // Errors are ignored, because Kafka elects the preferred leaders itself every few minutes
        // (auto.leader.rebalance.enable).
        await kafka.ElectPreferredLeadersAsync(null, cancellationToken);
    }
}
