using System.Net;
using GitOpsKafka.Queries.Access;

namespace GitOpsKafka.Tests.Unit.Ui.Resources;

/// <summary>Tests what the lists of resources share, with the list of topics.</summary>
public sealed class ListPageTests : ResourceConsole
{
    [Fact]
    public async Task Topic_shows_the_lag_of_the_group_that_is_furthest_behind()
    {
        await AddTopicAsync("orders.v1");
        AddGroup("billing", "orders.v1", secondsBehind: 60);
        AddGroup("shipping", "orders.v1", secondsBehind: 10);
        await PollAsync();

        var row = Assert.Single(RowsOf(await Host.GetPageAsync("/topics"), "main"));

        Assert.Matches(@"^orders\.v1\|ready\|streaming\|orders\|2\|3\|\d+ MiB\|2\|1,290\|(59|60)s$", row);
    }

    [Theory]
    [InlineData("", "invoices audit orders refunds")]
    [InlineData("sort=-name", "refunds orders invoices audit")]
    [InlineData("sort=state", "invoices audit orders refunds")]
    [InlineData("sort=-partitions", "refunds orders audit invoices")]
    [InlineData("sort=partitions", "audit orders refunds invoices")]
    [InlineData("sort=-lag", "orders refunds invoices audit")]
    [InlineData("sort=lagSeconds", "refunds orders invoices audit")]
    [InlineData("q=ORD", "orders")]
    [InlineData("q=legacy_", "invoices")]
    [InlineData("namespace=payments", "invoices")]
    [InlineData("parent=orders", "audit orders refunds")]
    [InlineData("state=not+ready", "invoices")]
    [InlineData("q=nothing", "")]
    public async Task List_is_filtered_and_sorted_with_unknown_values_last(string parameters, string expected)
    {
        await AddTopicAsync("orders", partitions: 2);
        await AddTopicAsync("refunds", partitions: 10);
        await AddTopicAsync("audit", partitions: 1);
        await AddInvoicesAsync();
        AddGroup("billing", "orders", secondsBehind: 1000);
        AddGroup("support", "refunds", secondsBehind: 20);
        await PollAsync();

        var page = await Host.GetPageAsync($"/topics?{parameters}");

        Assert.Equal(expected, string.Join(' ', page.QuerySelectorAll("tbody .resource a").Select(TextOf)));
    }

    [Fact]
    public async Task List_is_paged_and_follows_the_cache()
    {
        for (var number = 100; number < 151; number++)
            await ApplyAsync($"KafkaTopic/streaming/t{number}", """ "clusterRef": { "name": "orders" } """);
        Assert.StartsWith("t150|", Assert.Single(RowsOf(await Host.GetPageAsync("/topics?page=2"), "main")));

        await AddInvoicesAsync();
        var page = await Host.GetPageAsync("/topics?page=2");

        Assert.Equal(["t149", "t150"], page.QuerySelectorAll("tbody .resource a").Select(TextOf));
        Assert.Equal("51–52 of 52", TextOf(page.QuerySelector(".pager span")));
    }

    [Theory]
    [InlineData("/topics?sort=color", "partitions")]
    [InlineData("/groups?sort=color", "lagSeconds")]
    [InlineData("/groups/streaming/orders", "group: the parameter is missing")]
    [InlineData(ClusterUrl + "?range=1y", "15m, 1h")]
    public async Task Invalid_parameter_is_explained(string url, string remedy)
    {
        var problem = await Host.GetJsonAsync(url, HttpStatusCode.BadRequest);

        Assert.Contains(remedy, problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Viewer_of_one_namespace_gets_no_rows_counts_or_filter_options_of_another()
    {
        await AddTopicAsync("orders.v1");
        await AddInvoicesAsync();
        AddGroup("billing", "orders.v1", secondsBehind: 60);
        await PollAsync();
        Host.Viewer = Viewer.OfNamespaces("payments");

        foreach (var url in new[] { "/topics", "/groups", "/resources/KafkaCluster", "/resources/KafkaTopic" })
            Assert.DoesNotMatch("streaming|orders|billing", await BothFormsAsync(url));
        Assert.Equal(1, (await Host.GetJsonAsync("/topics")).GetProperty("facets").GetProperty("total").GetInt32());
    }

    [Theory]
    [InlineData("/topics/streaming/orders.v1", "/topics/streaming/missing")]
    [InlineData(ClusterUrl, "/clusters/streaming/missing")]
    [InlineData("/groups/streaming/orders?group=billing", "/groups/streaming/orders?group=missing")]
    [InlineData("/resources/KafkaTopic/streaming/orders.v1", "/resources/Unknown/streaming/orders.v1")]
    public async Task Hidden_resource_looks_like_a_missing_one(string hidden, string missing)
    {
        await AddTopicAsync("orders.v1");
        AddGroup("billing", "orders.v1", secondsBehind: 60);
        await PollAsync();
        await Host.GetPageAsync(hidden);
        var notFound = await Host.GetTextAsync($"/api/v1{missing}", HttpStatusCode.NotFound);

        Host.Viewer = Viewer.OfNamespaces("payments");

        Assert.Equal(notFound, await Host.GetTextAsync($"/api/v1{hidden}", HttpStatusCode.NotFound));
    }

    [Theory]
    [InlineData("/topics")]
    [InlineData("/groups")]
    [InlineData("/users")]
    [InlineData("/connectors")]
    [InlineData("/schemas")]
    [InlineData("/backups")]
    [InlineData("/restores")]
    [InlineData("/resources/RestProxy")]
    public async Task Empty_list_says_so(string url) =>
        Assert.Equal("Nothing to show", TextOf((await Host.GetPageAsync(url)).QuerySelector(".empty-title")));

    private async Task AddInvoicesAsync() =>
        await ApplyAsync(
            "KafkaTopic/payments/invoices",
            """ "clusterRef": { "name": "ledger" }, "topicName": "Legacy_Invoices" """,
            $""" "conditions": [{Ready("False", "RefusedByKafka", "rejected")}] """
        );
}
