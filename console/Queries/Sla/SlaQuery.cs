using GitOpsKafka.Core.Kinds.Clusters.Monitoring;
using GitOpsKafka.Core.Sla;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Queries.Sla;

/// <summary>Compares the stored probe history of a cluster with its objectives. Thread-safe.</summary>
public sealed class SlaQuery(LiveResources resources, SlaHistoryCache histories, TimeProvider time)
{
    /// <param name="range">The period of the charts; null for the last hour.</param>
    /// <returns>Null if the cluster has no canary, does not exist, or the viewer may not read it.</returns>
    public SlaSummary? Summarize(Viewer viewer, ResourceKey cluster, ChartRange? range = null)
    {
        if (resources.Find(viewer, cluster) is not { Resource: IMonitoredCluster live } entry)
            return null;
        if (live.Objectives() is not { } objectives)
            return null;
        var now = time.GetUtcNow();
        var history = histories.HistoryOf(entry) ?? SlaHistory.Empty;
        var report = SlaReport.Of(history, objectives, now);
        var charts = new SlaCharts(history, objectives, range ?? ChartRange.Default, now);
        var problem = histories.ProblemOf(entry) ?? DescribeIdleCanary(report, history);
        return new SlaSummary(SlaText.Period(objectives.Window), problem, charts.Availability, charts.Latency)
        {
            AvailabilityPercent = SlaCharts.ToPercent(report.Totals.Availability),
            LatencyP99Ms = report.Totals.LatencyP99?.TotalMilliseconds,
            Probes = report.Totals.Probes,
            FailedProbes = report.Totals.Failed,
            LostRecords = report.Totals.Lost,
            Budgets = [.. report.Budgets.Select(BudgetSummary.Of)],
        };
    }

    private static DataSourceProblem? DescribeIdleCanary(SlaReport report, SlaHistory history)
    {
        const string Source = "Canary measurements";
        if (history.Buckets is not [.., var last])
            return new DataSourceProblem(Source, "The canary has not reported yet.") { Level = StatusLevel.Neutral };
        if (report.Recent.Probes > 0)
            return null;
        return new DataSourceProblem(Source, "The canary has sent no probes in the last 5 minutes.")
        {
            LastUpdatedAt = last.End,
            Remedy = "Check that a worker is running.",
        };
    }
}
