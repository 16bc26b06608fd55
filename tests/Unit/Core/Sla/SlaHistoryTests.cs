using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Monitoring;
using GitOpsKafka.Core.Sla;

namespace GitOpsKafka.Tests.Unit.Core.Sla;

public sealed class SlaHistoryTests
{
    private static readonly DateTimeOffset Now = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);

    [Fact]
    public void Histogram_interpolates_quantiles_and_counts_exactly_at_a_bound()
    {
        var histogram = Latency(9, count: 980).Add(Latency(250, count: 5)).Add(Latency(251, count: 15));

        Assert.Equal(15, histogram.CountAbove(TimeSpan.FromMilliseconds(250)));
        Assert.Equal(7.5, histogram.CountAbove(TimeSpan.FromMilliseconds(275)));
        Assert.Equal(266.7, histogram.Quantile(0.99)!.Value.TotalMilliseconds, 0.1);
        Assert.Null(LatencyHistogram.Empty.Quantile(0.99));
    }

    [Fact]
    public void Stored_format_is_stable()
    {
        const string Text = "1772366390 10 1 2 8:25 10:4\n";

        var history = SlaHistoryText.Read(Text, out var invalidLines);

        var bucket = Assert.Single(history.Buckets);
        Assert.Equal(
            (0, Now, 30L, 1L, 2L),
            (invalidLines, bucket.End, bucket.Totals.Probes, bucket.Totals.Failed, bucket.Totals.Lost)
        );
        Assert.Equal(Text, SlaHistoryText.Write(history));
    }

    [Theory]
    [InlineData("1772366380 10 1")]
    [InlineData("1772366380 0 1 0")]
    [InlineData("1772366380 10 -1 0")]
    [InlineData("1772366380 10 0 0 8:x")]
    [InlineData("99999999999999 10 0 0")]
    public void Invalid_line_is_skipped(string line)
    {
        var history = SlaHistoryText.Read($"{line}\n1772366390 10 1 0\n", out var invalidLines);

        Assert.Equal((1, 1), (invalidLines, history.Buckets.Length));
    }

    [Fact]
    public void Compaction_keeps_all_probes_of_90_days_in_a_bounded_text()
    {
        var spread = LatencyHistogram.BoundsMs.Aggregate(LatencyHistogram.Empty, (sum, bound) =>
            sum.Add(Latency(bound, count: 1000))
        );
        var totals = new ProbeTotals(1, 0, spread);
        var recent = Enumerable.Range(1, 8640).Select(step => Now.AddSeconds(-10 * step));
        var older = Enumerable.Range(25, 100 * 24).Select(hour => Now.AddHours(-hour));
        var history = SlaHistory.Of(
            recent.Concat(older).Select(time => SlaBucket.At(time, SlaHistory.FinestResolution, totals))
        );

        var compacted = history.Compact(Now);

        Assert.Equal(8640 + (89 * 24), compacted.Total(DateTimeOffset.MinValue, Now).Failed);
        Assert.Equal(360 + (23 * 12) + (6 * 24) + (83 * 4), compacted.Buckets.Length);
        Assert.InRange(SlaHistoryText.Write(compacted).Length, 1, 512 * 1024);
    }

    [Fact]
    public void Series_has_no_point_for_an_unknown_period()
    {
        var history = SlaHistory.Of([
            Failure(Now.AddSeconds(-10)),
            Failure(Now.AddSeconds(-20)),
            Failure(Now.AddMinutes(-5)),
        ]);

        var series = history.Series(Now.AddHours(-1), Now, TimeSpan.FromMinutes(1));

        Assert.Equal(
            [(Now.AddMinutes(-5), 1L), (Now.AddMinutes(-1), 2L)],
            series.Select(point => (point.Start, point.Totals.Failed))
        );
    }

    [Fact]
    public void Baseline_excludes_later_probes_and_survives_compaction()
    {
        var start = Now.AddSeconds(125);
        var history = SlaHistory.Of([Failure(Now.AddSeconds(-10)), Failure(Now.AddSeconds(110)), Failure(start)]);

        Assert.Equal(1, history.TotalBefore(start, TimeSpan.FromMinutes(1)).Failed);
        Assert.Equal(1, history.Compact(Now.AddHours(2)).TotalBefore(start, TimeSpan.FromMinutes(1)).Failed);
        Assert.Equal(2, history.TotalBefore(start.AddMinutes(5), TimeSpan.FromMinutes(1)).Failed);
        Assert.Equal(1, history.TotalBefore(Now.AddSeconds(-5), TimeSpan.FromMinutes(1)).Failed);
        Assert.Equal(0, history.TotalBefore(Now.AddSeconds(-11), TimeSpan.FromMinutes(1)).Failed);
    }

    [Fact]
    public void History_of_a_deleted_cluster_does_not_count_for_its_successor()
    {
        var cluster = KubeObject.Of(
            ResourceKinds.Clusters,
            JsonNode.Parse("""{"metadata": {"name": "orders", "namespace": "streaming", "uid": "first"}}""")!
        );

        var configMap = SlaHistoryConfigMap.Render(cluster, SlaHistory.Of([Failure(Now)]), "write-1", stored: null);

        Assert.Single(SlaHistoryConfigMap.Read(configMap, "first").Buckets);
        Assert.Empty(SlaHistoryConfigMap.Read(configMap, "second").Buckets);
        Assert.Null(configMap.Label(MetadataKeys.Cluster));
    }

    private static LatencyHistogram Latency(int milliseconds, long count) =>
        LatencyHistogram.Of(TimeSpan.FromMilliseconds(milliseconds), count);

    private static SlaBucket Failure(DateTimeOffset time) =>
        SlaBucket.At(time, SlaHistory.FinestResolution, new ProbeTotals(1, 0, LatencyHistogram.Empty));
}
