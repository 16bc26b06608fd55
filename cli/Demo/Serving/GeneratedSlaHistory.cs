using GitOpsKafka.Core.Sla;

namespace GitOpsKafka.Cli.Demo.Serving;

/// <summary>
/// Generates a month of probe results with two short outages, so that the demo has charts and a partly used error
/// budget from its start. Pure.
/// </summary>
internal static class GeneratedSlaHistory
{
    private static readonly TimeSpan[] OutageAges = [TimeSpan.FromDays(9), TimeSpan.FromHours(14)];

    /// <param name="brokers">Each broker gets one probe per second.</param>
    public static SlaHistory Before(DateTimeOffset now, int brokers, Random random)
    {
        var buckets = new List<SlaBucket>();
        for (var time = now - TimeSpan.FromDays(30); time < now - SlaHistory.FinestResolution; time = buckets[^1].End)
        {
            var bucket = SlaBucket.At(time, LengthAt(now - time), ProbeTotals.Empty);
            var probes = brokers * (long)bucket.Length.TotalSeconds;
            var hasOutage = OutageAges.Any(age => bucket.Start <= now - age && now - age < bucket.End);
            var failed = hasOutage ? brokers * random.Next(100, 200) : 0;
            buckets.Add(bucket with { Totals = new ProbeTotals(failed, 0, Latencies(probes - failed, random)) });
        }

        return SlaHistory.Of(buckets).Compact(now);
    }

    /// <summary>Each length divides the previous one, so the buckets stay aligned and do not overlap.</summary>
    private static TimeSpan LengthAt(TimeSpan age) =>
        age.TotalHours switch
        {
            > 25 => TimeSpan.FromHours(1),
            > 1.1 => TimeSpan.FromMinutes(5),
            _ => SlaHistory.FinestResolution,
        };

    private static LatencyHistogram Latencies(long probes, Random random)
    {
        var slow = probes / 20;
        return LatencyHistogram
            .Of(TimeSpan.FromMilliseconds(random.Next(4, 7)), probes - slow)
            .Add(LatencyHistogram.Of(TimeSpan.FromMilliseconds(random.Next(9, 16)), slow));
    }
}
