namespace GitOpsKafka.Benchmarks.Commits;

/// <summary>Collects pairs of a commit and the floor for the same work, and reports their medians.</summary>
/// <param name="count">The number of changes in each commit.</param>
internal sealed class Comparison(int count)
{
    private readonly List<(CommitResult Commit, TimeSpan Floor, TimeSpan Statuses, TimeSpan? Concurrent)> _runs = [];

    public static double Median(IEnumerable<double> values)
    {
        var sorted = values.Order().ToList();
        return sorted[(sorted.Count - 1) / 2];
    }

    /// <param name="concurrent">The floor with statuses and concurrent requests; null if it was not measured.</param>
    public void Add(CommitResult commit, TimeSpan floor, TimeSpan statuses, TimeSpan? concurrent = null) =>
        _runs.Add((commit, floor, statuses, concurrent));

    public void AddTo(Report report, string what)
    {
        var reconcilerCpu = PerChange(commit => commit.ReconcilerCpu.TotalMilliseconds);
        var workerCpu = PerChange(commit => commit.WorkerCpu.TotalMilliseconds);
        report.Add(what, Median(_runs.Select(run => count / run.Commit.Elapsed.TotalSeconds)), "per second");
        report.Add($"{what}: floor", Median(_runs.Select(run => count / run.Floor.TotalSeconds)), "per second");
        report.Add(
            $"{what}: ratio to the floor",
            Median(_runs.Select(run => run.Floor / run.Commit.Elapsed)),
            "times",
            $"median of {_runs.Count}"
        );
        report.Add(
            $"{what}: ratio with statuses",
            Median(_runs.Select(run => (run.Floor + run.Statuses) / run.Commit.Elapsed)),
            "times",
            "to a floor that also writes each status"
        );
        report.Add(
            $"{what}: ratio of the first commit",
            _runs[0].Floor / _runs[0].Commit.Elapsed,
            "times",
            "to the floor"
        );
        if (_runs[0].Concurrent is not null)
        {
            report.Add(
                $"{what}: ratio to the concurrent floor",
                Median(_runs.Select(run => run.Concurrent!.Value / run.Commit.Elapsed)),
                "times",
                "with statuses, and with the worker's number of requests in flight"
            );
        }

        report.Add(
            $"{what}: CPU",
            reconcilerCpu + workerCpu,
            "ms/change",
            $"reconciler {reconcilerCpu:0.0}, worker {workerCpu:0.0}"
        );
        report.Add($"{what}: API requests", PerChange(commit => commit.Requests), "per change");
    }

    private double PerChange(Func<CommitResult, double> total) =>
        Median(_runs.Select(run => total(run.Commit) / count));
}
