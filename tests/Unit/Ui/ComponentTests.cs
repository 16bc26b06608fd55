using System.Net;
using GitOpsKafka.Queries.Lists;
using GitOpsKafka.Ui;

namespace GitOpsKafka.Tests.Unit.Ui;

/// <summary>Tests the links, formats and controls that all pages share.</summary>
public sealed class ComponentTests
{
    [Fact]
    public void Links_escape_their_values()
    {
        var cluster = ResourceKey.Of("KafkaCluster", "streaming", "orders");

        Assert.Equal("/groups/streaming/orders?group=a%2Fb%26c%3D%23", Links.Group(cluster, "a/b&c=#"));
        Assert.Equal("/changes/..%2F%3F", Links.Change("../?"));
        Assert.Equal("/resources/RestProxy/shop/web", Links.Resource(ResourceKey.Of("RestProxy", "shop", "web")));
    }

    [Theory]
    [InlineData(99.99999, "99.999%")]
    [InlineData(99.9, "99.9%")]
    [InlineData(100, "100%")]
    [InlineData(double.NaN, Format.Unknown)]
    public void Percentage_is_never_rounded_up(double percent, string expected) =>
        Assert.Equal(expected, Format.Percent(percent));

    [Theory]
    [InlineData(0, 1, 1, 0)]
    [InlineData(100, 2, 2, 50)]
    [InlineData(101, int.MaxValue, 3, 1)]
    public void Page_beyond_the_end_is_the_last_page(int total, int requested, int expectedPage, int expectedItems)
    {
        var page = new ListRequest { Page = requested }.PageOf(new int[total]);

        Assert.Equal((expectedPage, expectedPage, expectedItems), (page.Page, page.PageCount, page.Items.Length));
    }

    [Fact]
    public async Task Pager_and_filters_keep_the_other_parameters()
    {
        await using var host = await UiTestHost.StartAsync();
        for (var number = 0; number < ListRequest.DefaultPageSize + 1; number++)
        {
            await host.ApplyAsync(
                $$$"""{"kind": "KafkaTopic", "metadata": {"name": "orders-{{{number}}}", "namespace": "shop"}, "spec": {}}"""
            );
        }

        var page = await host.GetPageAsync("/search?q=orders&kind=KafkaTopic&namespace=shop&page=2");

        Assert.Single(page.QuerySelectorAll("tbody tr"));
        Assert.Equal(
            "/search?q=orders&kind=KafkaTopic&namespace=shop",
            page.QuerySelector("[rel=prev]")?.GetAttribute("href")
        );
        Assert.Null(page.QuerySelector("[rel=next]"));
        Assert.Equal("KafkaTopic", page.QuerySelector("option[selected]")?.TextContent);
        Assert.Equal("shop", page.QuerySelector("input[type=hidden][name=namespace]")?.GetAttribute("value"));
    }

    [Theory]
    [InlineData("/", "Overview")]
    [InlineData("/audit/verification", "Verification")]
    [InlineData("/topics/shop/missing", "Topics")]
    [InlineData("/clusters/shop/missing", "Clusters")]
    [InlineData("/sources/shop/missing", "Overview")]
    public async Task Navigation_marks_the_section_of_the_page(string url, string expected)
    {
        await using var host = await UiTestHost.StartAsync();
        host.Viewer = null;

        var page = await host.GetPageAsync(url, HttpStatusCode.Unauthorized);

        Assert.Equal(expected, page.QuerySelectorAll(".sidebar [aria-current]").Single().TextContent.Trim());
    }
}
