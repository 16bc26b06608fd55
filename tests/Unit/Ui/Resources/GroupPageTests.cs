using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Ui;

namespace GitOpsKafka.Tests.Unit.Ui.Resources;

public sealed class GroupPageTests : ResourceConsole
{
    [Fact]
    public async Task List_shows_the_highest_lag_first_and_sorts_by_its_growth()
    {
        await AddTopicAsync("orders.v1");
        AddGroup("steady", "orders.v1", secondsBehind: 600);
        Kafka.SetGroup(new SimulatedGroup("stopped", ["orders.v1"]).StoppedAt(Now));
        await PollAsync();
        await PollAsync();

        var byLag = await Host.GetPageAsync("/groups");
        var byTrend = await Host.GetPageAsync("/groups?sort=-trend&q=orders.v1");

        Assert.Collection(
            RowsOf(byLag, "main"),
            row => Assert.Matches(@"^steady\|Stable\|streaming\|orders\|1\|1\|12,900\|.+\|steady$", row),
            row => Assert.Matches(@"^stopped\|Empty\|streaming\|orders\|1\|0\|1,290\|.+up by 645$", row)
        );
        Assert.Equal(["stopped", "steady"], byTrend.QuerySelectorAll("tbody .resource a").Select(TextOf));
        Assert.Contains("lowest 645, highest 1,290", byTrend.QuerySelector(".sparkline")!.GetAttribute("aria-label"));
    }

    [Fact]
    public async Task Group_with_markup_and_slashes_in_its_id_has_a_page()
    {
        const string Id = $" team/a?b=1&{Markup}";
        await AddTopicAsync("orders.v1");
        AddGroup(Id, "orders.v1", secondsBehind: 60);
        await PollAsync();

        var list = await Host.GetPageAsync("/groups");
        var page = await Host.GetPageAsync(list.QuerySelector("tbody a")!.GetAttribute("href")!);

        Assert.Equal(Id, page.QuerySelector("h1")!.TextContent);
        Assert.Empty(list.QuerySelectorAll("main img").Concat(page.QuerySelectorAll("main img")));
        Assert.Equal(["600", "690"], RowsOf(page, "#partitions").Select(row => row.Split('|')[4]));
        Assert.Equal("/topics/streaming/orders.v1", page.QuerySelector("#topics a")!.GetAttribute("href"));
        Assert.Single(RowsOf(page, "#members"));
    }

    [Fact]
    public async Task Group_is_unknown_and_not_missing_before_the_first_poll()
    {
        var page = await Host.GetPageAsync(Links.Group(Orders, "billing"));

        Assert.Contains(
            "Waiting for the first response",
            TextOf(page.QuerySelector(".notice")),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task List_says_that_lag_is_disabled()
    {
        await ApplyClusterAsync(""" "monitoring": { "consumerLag": { "enabled": false } }, """);

        var notice = (await Host.GetPageAsync("/groups")).QuerySelector(".notice");

        Assert.Contains("spec.monitoring.consumerLag.enabled", TextOf(notice), StringComparison.Ordinal);
    }
}
