using GitOpsKafka.Clients.Kafka.Moving;
using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Worker.Clusters.Volumes;

/// <summary>Moves replicas between the log directories of their brokers, in throttled batches. Thread-safe.</summary>
internal sealed class LogDirMover(IKafkaAdminProvider kafka, OutcomeReporter reporter, TimeProvider time)
{
    /// <summary>Kafka copies one replica at a time, and compacts none of those that wait for their turn.</summary>
    private const int MaxBatchMoves = 50;

    private const long MaxBatchBytes = 16L << 30;

    /// <summary>Starts the next batch on each idle broker.</summary>
    /// <param name="step">Describes the purpose of the moves.</param>
    /// <param name="plans">The plans that are not empty, by broker.</param>
    /// <exception cref="ServerApiException">A request to Kafka failed.</exception>
    public async Task<ClusterStepResult> AdvanceAsync(
        ClusterRun run,
        string step,
        IReadOnlyDictionary<int, LogDirPlan> plans,
        CancellationToken cancellationToken
    )
    {
        var (admin, progress) = (kafka.For(run.Cluster.Key), run.LogDirs);
        var remaining = plans.Values.Sum(plan => plan.Remaining.Count());
        progress.Total = Math.Max(progress.Total, remaining);
        run.RecordOnce(step);
        var rate = MoveThrottle.RateLimit(run.Cluster.Spec.Rebalance);
        // ThrottleLoop removes a throttle that is idle for minutes.
        if (!progress.IsThrottled || plans.Values.Any(plan => plan.Copying.IsEmpty))
            await new ReplicaThrottle(admin).SetLogDirRateAsync(rate, cancellationToken);
        progress.IsThrottled = true;

        string? failure = null;
        foreach (var (broker, plan) in plans)
        {
            var moves = plan.Moves.OrderBy(move => progress.Rejected.Contains((broker, move.Partition)));
            var batch = NextBatch(plan with { Moves = [.. moves] }, progress.HasStalled(broker, plan, time))
                .ToDictionary(move => move.Partition, move => move.To);
            if (batch.Count == 0)
                continue;
            var errors = await admin.MoveToLogDirsAsync(broker, batch, cancellationToken);
            progress.Rejected.UnionWith(errors.Select(error => (broker, error.Partition)));
            if (errors.Length == batch.Count)
            {
                failure = $"broker {broker} to move {errors[0].Message}";
                continue;
            }

            // The batch has started, so report it even if the process is stopping.
            var text = $"{step}: {Print.Count(batch.Count - errors.Length, "replica")} of broker {broker}";
            var started = run.ProgressOf(text, progress.Total - remaining, progress.Total);
            await reporter.ReportProgressAsync(run.Live, started, CancellationToken.None);
        }

        var copying = progress.Rate.Measure(plans.Values.Sum(plan => plan.Bytes), "", time);
        return new ClusterStepResult.Wait(
            failure ?? $"{Print.Count(remaining, "replica")} to move between volumes; {copying}".TrimEnd(' ', ';')
        )
        {
            Progress = $"{remaining} {plans.Values.Sum(plan => plan.BytesCopied)}",
        };
    }

    /// <summary>Removes the throttle, even if an earlier run has set it.</summary>
    public async Task FinishAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        await new ReplicaThrottle(kafka.For(run.Cluster.Key)).SetLogDirRateAsync(
            bytesPerSecond: null,
            cancellationToken
        );
        run.LogDirs.IsThrottled = false;
    }

    /// <summary>Stalled copies are canceled, so that the next pass starts them again.</summary>
    private static IEnumerable<LogDirMove> NextBatch(LogDirPlan plan, bool hasStalled)
    {
        if (!plan.Copying.IsEmpty)
            return hasStalled ? plan.Copying.Select(copy => copy with { To = copy.From }) : [];
        var bytes = 0L;
        return plan
            .Moves.Take(MaxBatchMoves)
            .TakeWhile((move, index) => (bytes += move.Bytes) <= MaxBatchBytes || index == 0);
    }
}
