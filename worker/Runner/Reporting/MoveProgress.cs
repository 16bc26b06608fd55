using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Worker.Runner.Reporting;

/// <summary>
/// Tracks the progress of the partition reassignments of one run. Not thread-safe; held only in memory.
/// </summary>
internal sealed class MoveProgress
{
    private readonly CopyRateMeter _rate = new();

    /// <summary>Whether this run has already canceled the reassignments of an earlier desired state.</summary>
    public bool HasCanceledMoves { get; set; }

    /// <summary>
    /// The number of partitions to move: those that remained when the run started, or more if that number grew later.
    /// </summary>
    public int Total { get; private set; }

    /// <summary>The timestamp at which the copy progress was last reported in the audit log.</summary>
    public long ReportedAt { get; set; }

    /// <returns>The number of moved partitions, and the copy progress of the others.</returns>
    public (int Done, CopyProgressData Copying) Measure(RemainingMoves statistics, TimeProvider time)
    {
        Total = Math.Max(Total, statistics.Partitions);
        return (Total - statistics.Partitions, _rate.Measure(statistics.Bytes, statistics.MovingSummary, time));
    }

    /// <summary>
    /// Describes the progress, such as <c>12 of 40 partitions moved; 3.1 GiB left at 48 MiB/s, about 00:01:07; copying
    /// orders-3, orders-5</c>.
    /// </summary>
    public string Describe(RemainingMoves statistics, TimeProvider time)
    {
        var (done, copying) = Measure(statistics, time);
        return string.Join(
            "; ",
            new[] { $"{done} of {Total} partitions moved", copying.ToString() }.Where(part => part.Length > 0)
        );
    }
}
