using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Worker.Runner.Reporting;

/// <summary>
/// Reports partition reassignments. It reports the start of each batch in the audit log, in the status and as a
/// Kubernetes event, and the progress of the batch in the audit log. Thread-safe.
/// </summary>
internal sealed class MoveReporter(OutcomeReporter reporter, TimeProvider time)
{
    /// <summary>
    /// The maximum number of moves in one event. An event is limited to 1 MB, and a batch of leader changes may have
    /// thousands of moves.
    /// </summary>
    private const int MaxMovesPerEvent = 100;

    /// <summary>
    /// The interval between progress events. With the poll interval of <see cref="ProgressDeadlineFactory"/> and
    /// Kafka's response time, the audit log lags by at most 5 s.
    /// </summary>
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(3);

    /// <summary>Reports even if the process is stopping, so that the audit log does not lack the batch.</summary>
    /// <param name="live">The live resource that the change belongs to.</param>
    /// <param name="step">The description of the step that the moves belong to.</param>
    /// <param name="moves">The moves that have started; never empty.</param>
    public async Task ReportBatchStartedAsync(
        ChangeRun run,
        KubeObject? live,
        string step,
        RemainingMoves statistics,
        ImmutableArray<PartitionMove> moves
    )
    {
        run.RecordOnce(step);
        // A move that copies data has only started. A move that copies nothing is already complete.
        var isCopying = !moves[0].Added.IsEmpty;
        var text = isCopying
            ? run.Moves.Describe(statistics, time)
            : $"{(moves[0].Removed.IsEmpty ? "changed the leader" : "removed replicas")} of "
                + $"{Print.Count(moves.Length, "partition")}";
        var (done, total) = isCopying
            ? (run.Moves.Total - statistics.Partitions, run.Moves.Total)
            : (moves.Length, moves.Length);
        var progress = run.ProgressOf(step, done, total);
        var events = moves.Chunk(MaxMovesPerEvent).Select(chunk => progress with { Moves = [.. chunk] }).ToList();
        run.Moves.ReportedAt = time.GetTimestamp();
        await reporter.ReportProgressAsync(live, events, $"{step}: {text}", CancellationToken.None);
    }

    /// <summary>
    /// Reports the copy progress if the interval has elapsed. Call it in each pass while replicas are copied.
    /// </summary>
    /// <inheritdoc cref="ReportBatchStartedAsync"/>
    public async Task ReportCopyProgressAsync(
        ChangeRun run,
        string step,
        RemainingMoves statistics,
        CancellationToken cancellationToken
    )
    {
        if (statistics.Moving.IsEmpty || time.GetElapsedTime(run.Moves.ReportedAt) < Interval)
            return;
        run.Moves.ReportedAt = time.GetTimestamp();
        var (done, copying) = run.Moves.Measure(statistics, time);
        var progress = run.ProgressOf(step, done, run.Moves.Total) with { Copying = copying };
        await reporter.ReportCopyProgressAsync(progress, cancellationToken);
    }
}
