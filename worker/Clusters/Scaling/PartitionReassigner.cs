using GitOpsKafka.Clients.Kafka.Moving;
using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Monitoring;
using GitOpsKafka.Worker.Clusters.Monitoring;
using GitOpsKafka.Worker.Clusters.Operations;
using GitOpsKafka.Worker.Operations;

namespace GitOpsKafka.Worker.Clusters.Scaling;

/// <summary>
/// Advances the planned partition reassignments by one step per call. It reports each batch in the audit log, and the
/// progress in the status every few seconds. Thread-safe.
/// </summary>
internal sealed class PartitionReassigner(
    IKafkaAdminProvider kafka,
    OutcomeReporter reporter,
    MoveReporter moveReporter,
    WorkTracker workTracker,
    PauseGate pauses,
    TimeProvider time
)
{
    /// <param name="operation">The request for the moves; null for those of a scaling.</param>
    /// <returns>The result of the step; null if all replicas are on their target brokers.</returns>
    /// <exception cref="ServerApiException">A request to Kafka failed.</exception>
    public async Task<ClusterStepResult?> AdvanceAsync(
        ClusterRun run,
        ClusterEffect.MovePartitions moves,
        TrackedOperation? operation,
        CancellationToken cancellationToken
    )
    {
        if (moves.Plan is not { } plan || !run.Observed.Placements.TryGetValue(run.Cluster.Key, out var placement))
            return new ClusterStepResult.Wait("Kafka to report the placement of its partitions");
        // Reassignments that are in progress continue without the absent brokers.
        if (!moves.UnavailableBrokers.IsEmpty && placement.Reassignments.IsEmpty)
            return new ClusterStepResult.Wait(
                $"{ScalingText.DescribeBrokers(moves.UnavailableBrokers)} to be up before partitions are moved"
            );
        if (moves is { Scaling: null, Request.IsRebalance: true } && run.WriteMeter.Rates is null)
        {
            run.WriteMeter.AddSample(placement, time);
            // Reassignments that another worker started need no write rates, but they must still be monitored.
            if (placement.Reassignments.IsEmpty)
                return new ClusterStepResult.Wait("the write rate of partitions to be measured");
        }

        var statistics = RemainingMoves.Of(placement, plan);
        run.Mover ??= new ReplicaMover(kafka.For(run.Cluster.Key), MoveThrottle.RateLimit(run.Cluster.Spec.Rebalance));
        if (
            placement.Reassignments.IsEmpty
            && !plan.IsEmpty
            && await pauses.CheckAsync(run, NextBatch(run, moves, statistics), cancellationToken) is { } pause
        )
        {
            await run.Mover.IdleAsync(placement, cancellationToken);
            return pause;
        }

        if (operation is not null && placement.Reassignments.IsEmpty && !plan.IsEmpty)
            await operation.StartAsync(cancellationToken);
        var cancelFor = run.Moves.HasCanceledMoves ? null : moves.Request;
        var step = await run.Mover.TakeStepAsync(placement, plan, cancelFor, cancellationToken);
        switch (step)
        {
            case MoveStep.Finish:
                run.Pausing.MovesBeganAt = null;
                run.Pausing.IsTakenOver = false;
                // The change may go on waiting for days, and its status must not show the last progress meanwhile.
                if (run.Moves.Total > 0)
                    workTracker.Set(run.Request.Resource, new Work("all partitions are moved"));
                return null;
            case MoveStep.Cancel cancel:
                run.Moves.HasCanceledMoves = cancel.Errors.IsEmpty;
                run.CompletedSteps.Add($"cancel {Print.Count(cancel.Partitions.Length, "obsolete reassignment")}");
                return new ClusterStepResult.Replan();
            case MoveStep.Begin { Moves.IsEmpty: true, Errors: [var error, ..] }:
                return new ClusterStepResult.Wait($"Kafka to move {error.Partition}: {error.Message}");
            case MoveStep.Begin begin:
                run.Pausing.MovesBeganAt ??= time.GetUtcNow();
                await moveReporter.ReportBatchStartedAsync(run, run.Live, DescribeStep(moves), statistics, begin.Moves);
                return new ClusterStepResult.Replan();
            default:
                await moveReporter.ReportCopyProgressAsync(run, DescribeStep(moves), statistics, cancellationToken);
                var text = run.Moves.Describe(statistics, time);
                if (reporter.IsReportDue(run))
                    workTracker.Set(run.Request.Resource, new Work(text));
                var reason = step.Errors is [var rejected, ..]
                    ? $"Kafka to complete or cancel the reassignment of {rejected.Partition}: {rejected.Message}"
                    : DescribeCopyWait(moves, placement, statistics);
                return new ClusterStepResult.Wait(reason) { Progress = $"{statistics.Partitions} {statistics.Bytes}" };
        }
    }

    /// <summary>The step names the reason, because another change may perform an automatic request.</summary>
    private static string DescribeStep(ClusterEffect.MovePartitions moves) =>
        ScalingText.DescribeStep(moves.Request) + (moves.Reason is null ? "" : $", because {moves.Reason}");

    private static string DescribeCopyWait(
        ClusterEffect.MovePartitions moves,
        KafkaPlacementView placement,
        RemainingMoves remaining
    )
    {
        var running = placement.Cluster.Brokers.Select(broker => broker.Id).ToHashSet();
        var offline = placement
            .Reassignments.Where(move => !running.Overlaps(move.Replicas.Except(move.Adding)))
            .Select(move => move.Partition);
        if (remaining with { Moving = [.. remaining.Moving.Intersect(offline)] } is { Moving.IsEmpty: false } stuck)
            return $"a running replica of {stuck.MovingSummary} to copy from";
        return moves.UnavailableBrokers.IsEmpty
            ? "replicas to be copied"
            : $"replicas to be copied, and for {ScalingText.DescribeBrokers(moves.UnavailableBrokers)} to be up";
    }

    private static PausableStep NextBatch(ClusterRun run, ClusterEffect.MovePartitions moves, RemainingMoves remaining)
    {
        // Moves that have not begun cannot be the cause of a burn, and they may be its remedy.
        if (run.Pausing is { MovesBeganAt: null, IsTakenOver: true })
        {
            var requestedAt = moves.Scaling is null ? ChangeStart.OfRebalance(run.Live, run.Observed) : null;
            run.Pausing.MovesBeganAt = requestedAt ?? run.ChangeStart;
        }

        var total = Math.Max(run.Moves.Total, remaining.Partitions);
        return new PausableStep("rebalance", run.Pausing.MovesBeganAt, total - remaining.Partitions, total, broker =>
            Task.FromResult(moves.Request.Drain.Contains(broker))
        );
    }
}
