using GitOpsKafka.Core.Kinds.Clusters.Monitoring;
using GitOpsKafka.Core.Sla;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Queries.Live;
using GitOpsKafka.Tests.Support.Events;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Ui.Resources;

public sealed class ClusterPageTests : ResourceConsole
{
    private const string Monitoring = """
        "monitoring": { "canary": { "enabled": true }, "objectives": { "availability": "99", "latencyP99": "250ms" } },
        """;

    private HistoryLog Log =>
        field ??= new(Host.Services.GetRequiredService<AuditIndex>()) { Now = Now.AddMinutes(-10) };

    [Fact]
    public async Task Brokers_are_grouped_by_rack_and_compared()
    {
        await AddTopicAsync("orders.v1", partitions: 4);
        await PollAsync();

        var page = await Host.GetPageAsync(ClusterUrl);

        Assert.Equal(
            ["zone-0 orders-brokers-0 orders-brokers-2", "zone-1 orders-brokers-1"],
            page.QuerySelectorAll(".rack")
                .Select(rack => string.Join(' ', rack.QuerySelectorAll("h3, strong").Select(TextOf)))
        );
        var rows = RowsOf(page, "#balance").ConvertAll(row => row.Split('|'));
        Assert.Equal(["4", "4", "4"], rows.Select(cells => cells[2]));
        Assert.Equal(["1", "1", "2"], rows.Select(cells => cells[3]).Order());
        Assert.Contains(
            "Leaders max 50% above average",
            TextOf(page.QuerySelector("#balance thead")),
            StringComparison.Ordinal
        );
        Assert.Null(page.QuerySelector("#progress"));
        Assert.Contains("has no canary", TextOf(page.QuerySelector("#sla")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Restart_shows_each_node_and_what_it_waits_for_without_Kafka_or_the_audit_log()
    {
        await StartRestartAsync(""" "annotations": { "gitopskafka.io/hold": "orders-brokers-2" }, """);

        var card = (await Host.GetPageAsync(ClusterUrl)).QuerySelector("#progress")!;

        Assert.Equal(
            ["orders-brokers-0 Up to date", "orders-brokers-1 Starting", "orders-brokers-2 Held"],
            card.QuerySelectorAll(".restarts li").Select(TextOf)
        );
        Assert.Equal(["restart orders-brokers-1", $"{Markup} to be ready"], card.QuerySelectorAll("dd").Select(TextOf));
        Assert.Contains("1 of 3 nodes up to date", TextOf(card), StringComparison.Ordinal);
        Assert.Null(card.QuerySelector("img"));
    }

    [Fact]
    public async Task Restart_says_that_an_annotation_pauses_it()
    {
        await StartRestartAsync(""" "annotations": { "gitopskafka.io/paused": "true" }, """);

        var notice = (await Host.GetPageAsync(ClusterUrl)).QuerySelector("#progress .notice");

        Assert.Contains("remove the annotation gitopskafka.io/paused", TextOf(notice), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Restart_says_that_the_error_budget_pauses_it()
    {
        await StartRestartAsync();
        var change = Log.Start(HistoryLog.RequestOf(Log.Observe("Upgrade Kafka"), Orders));
        var pause = new PauseData(Log.Now, null, "availability", 40);
        Log.Publish(new PlatformEvent.ChangeProgressed(change, Orders, "paused", 1, 3) { Pause = pause });

        var card = (await Host.GetPageAsync(ClusterUrl)).QuerySelector("#progress")!;

        Assert.Equal("Paused to protect the error budget", TextOf(card.QuerySelector(".notice-title")));
        Assert.NotNull(card.QuerySelector($"a[href='/changes/{change}']"));
    }

    [Fact]
    public async Task Rebalance_shows_the_moving_partitions()
    {
        await Admin.CreateTopicAsync("clicks", 1, 1, new Dictionary<string, string>(), CancellationToken.None);
        var from = (await Admin.DescribePlacementAsync(CancellationToken.None)).Partitions.Single().Replicas[0];
        var to = (from + 1) % 3;
        await Admin.ReassignAsync([new PartitionPlacement(new PartitionId("clicks", 0), [to])], CancellationToken.None);
        await PollAsync(after: TimeSpan.Zero);

        var page = await Host.GetPageAsync(ClusterUrl);

        Assert.StartsWith($"clicks-0|{from}|{to}|", Assert.Single(RowsOf(page, "#progress")), StringComparison.Ordinal);
        Assert.Equal(
            new[] { $"Broker {from} 0 incoming, 1 outgoing", $"Broker {to} 1 incoming, 0 outgoing" }.Order(),
            page.QuerySelectorAll("#progress li").Select(TextOf)
        );
    }

    [Fact]
    public async Task Charts_show_gaps_values_and_linked_changes()
    {
        await StoreProbesAsync();
        var change = Log.Apply(HistoryLog.RequestOf(Log.Observe(Markup), Orders));

        var page = await Host.GetPageAsync(ClusterUrl);

        var chart = page.QuerySelector("#availability")!;
        Assert.Equal(
            "Availability: latest 100%, lowest 90%, highest 100%. No data for 57 of 60 intervals.",
            chart.QuerySelector("[role=img]")!.GetAttribute("aria-label")
        );
        Assert.Equal(2, chart.QuerySelector(".chart-line")!.GetAttribute("d")!.Count(command => command == 'M'));
        var points = chart.QuerySelectorAll("input").Select(point => point.GetAttribute("aria-label")).ToList();
        Assert.Equal(["11:49 UTC: 100%", "11:50 UTC: 90%", "11:51 UTC: no data"], points[48..51]);
        var mark = Assert.Single(chart.QuerySelectorAll(".chart-marks a"));
        Assert.Equal($"/changes/{change}", mark.GetAttribute("href"));
        Assert.StartsWith(Markup, mark.GetAttribute("aria-label"), StringComparison.Ordinal);
        Assert.Null(page.QuerySelector("main img"));
        Assert.Equal("96.666%", TextOf(page.QuerySelector("#sla .figure")));
        Assert.Contains(
            "Availability error budget 99.9% left",
            TextOf(page.QuerySelector("#sla")),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("15m", 90, 0)]
    [InlineData("6h", 72, 1)]
    [InlineData("24h", 72, 1)]
    [InlineData("7d", 84, 1)]
    [InlineData("30d", 60, 1)]
    public async Task Range_selects_the_points_and_the_changes(string range, int points, int marks)
    {
        await StoreProbesAsync();
        Log.Now = Now.AddHours(-2);
        Log.Apply(HistoryLog.RequestOf(Log.Observe("Upgrade Kafka"), Orders));

        var page = await Host.GetPageAsync($"{ClusterUrl}?range={range}");

        Assert.Equal(range, TextOf(page.QuerySelector(".segments [aria-current]")));
        Assert.Equal(points, page.QuerySelectorAll("#latency input").Length);
        Assert.Equal(marks, page.QuerySelectorAll("#latency .chart-marks a").Length);
    }

    [Fact]
    public async Task Idle_canary_is_reported()
    {
        await StoreProbesAsync();
        Host.Time.Advance(TimeSpan.FromMinutes(6));

        var notice = (await Host.GetPageAsync(ClusterUrl)).QuerySelector("#sla .notice");

        Assert.Contains("no probes in the last 5 minutes", TextOf(notice), StringComparison.Ordinal);
    }

    private async Task StartRestartAsync(string metadata = "")
    {
        const string Message = $"restart orders-brokers-1; waiting for {Markup} to be ready";
        const string Reconciling = $$"""
            { "type": "Reconciling", "status": "True", "reason": "Progressing", "message": "{{Message}}",
              "details": { "step": "restart orders-brokers-1", "waitingFor": "{{Markup}} to be ready" } }
            """;
        await ApplyClusterAsync(
            conditions: $"{Ready("Unknown", "Progressing", Message)}, {Reconciling}",
            metadata: metadata
        );
        await SetNewestRevisionAsync("r2");
        await SetPodAsync(0, "r2");
        await SetPodAsync(1, "r2", isReady: false);
    }

    /// <summary>Stores 100 probes each for 11, 10 and 1 minutes ago. Ten of the second group failed.</summary>
    private async Task StoreProbesAsync()
    {
        SlaBucket Bucket(int minutesAgo, int failed) =>
            SlaBucket.At(
                Now.AddMinutes(-minutesAgo),
                SlaHistory.FinestResolution,
                new ProbeTotals(failed, 0, LatencyHistogram.Of(TimeSpan.FromMilliseconds(10), 100 - failed))
            );
        await ApplyClusterAsync(Monitoring);
        var history = SlaHistory.Of([Bucket(11, 0), Bucket(10, 10), Bucket(1, 0)]);
        await StoreAsync(SlaHistoryConfigMap.Render(Cluster, history, "1", null));
        var updates = Host.Services.GetRequiredService<LiveUpdates>();
        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        var version = updates.Version;
        while ((await Host.GetTextAsync($"/api/v1{ClusterUrl}")).Contains("\"probes\":0", StringComparison.Ordinal))
        {
            await updates.WaitAsync(Viewer.Unrestricted, version, deadline.Token);
            version = updates.Version;
        }
    }
}
