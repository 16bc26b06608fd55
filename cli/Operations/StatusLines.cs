using GitOpsKafka.Cli.Output;
using GitOpsKafka.Core.Sla;
using GitOpsKafka.Queries;
using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Queries.Clusters;
using GitOpsKafka.Queries.Diagnosis;

namespace GitOpsKafka.Cli.Operations;

/// <summary>Formats the output of <c>status</c>. Pure.</summary>
internal static class StatusLines
{
    public static IEnumerable<StyledLine> Of(ResourceDiagnosis diagnosis, DateTimeOffset now)
    {
        yield return StyledLine.Of(($"{diagnosis.Resource}: {diagnosis.State}", Tone.Strong));
        if (diagnosis.Source is { } source)
            yield return Field("source", source.ToString());
        if (diagnosis.Commit is { } commit)
            yield return Field("commit", EventText.ShortId(commit));
        foreach (var line in diagnosis.Sla is { } sla ? ServiceLevelLines(sla) : [])
            yield return line;
        foreach (var line in diagnosis.Cluster is { } cluster ? ClusterLines(cluster, now) : [])
            yield return line;
        foreach (var line in Of(diagnosis.Findings, now))
            yield return line;
    }

    /// <summary>Formats each finding as a paragraph that starts with an empty line.</summary>
    public static IEnumerable<StyledLine> Of(IEnumerable<StatusFinding> findings, DateTimeOffset now)
    {
        foreach (var finding in findings)
        {
            yield return StyledLine.Empty;
            yield return StyledLine.Of(
                (finding.Reason, finding.Level.ToTone()),
                ($" in {finding.Resource}{(finding.InProgress ? " (in progress)" : "")}", Tone.Plain)
            );
            yield return Field("message", finding.Message);
            if (finding.Since is { } since)
                yield return Field("since", $"{Durations.FormatTime(since)} ({Durations.Format(now - since)} ago)");
            if (finding.Remedy is { } remedy)
                yield return Field("remedy", remedy);
        }
    }

    private static IEnumerable<StyledLine> ServiceLevelLines(SlaStatus sla)
    {
        var latency = sla.LatencyP99 is null ? "" : $", p99 {sla.LatencyP99}";
        yield return Field("sla", $"{sla.Availability} available{latency}, {sla.LostRecords} lost in {sla.Window}");
        var budgets = new List<string>();
        if (sla.AvailabilityBudgetRemaining is { } availability)
            budgets.Add($"{availability} left for availability");
        if (sla.LatencyBudgetRemaining is { } slowProbes)
            budgets.Add($"{slowProbes} left for latency");
        if (budgets.Count > 0)
            yield return Field("budget", string.Join(", ", budgets));
        if (sla.LastChange is { } lastChange)
            yield return Field("change", lastChange);
    }

    private static IEnumerable<StyledLine> ClusterLines(ClusterFacts cluster, DateTimeOffset now)
    {
        foreach (var pool in cluster.Pools)
        {
            var brokers = pool.Brokers.IsEmpty ? "" : $" ({string.Join(", ", pool.Brokers)})";
            var storage = pool.Storage ?? "being removed";
            yield return Field(
                "pool",
                $"{pool.Name}: {pool.Ready} of {pool.Desired} brokers ready{brokers}, {storage}"
            );
        }

        if (cluster.DescribeForecast(now) is { } forecast)
            yield return Field("disk", forecast);
        // The other actions are among the findings.
        foreach (var action in cluster.Actions.Where(action => !ClusterFacts.NeedsAttention(action)))
            yield return Field("action", $"{action.Describe()} ({Durations.Format(now - action.Since)} ago)");
    }

    private static StyledLine Field(string name, string value) =>
        StyledLine.Of(($"  {name}:".PadRight(11), Tone.Faint), (value.ReplaceLineEndings(" "), Tone.Plain));
}
