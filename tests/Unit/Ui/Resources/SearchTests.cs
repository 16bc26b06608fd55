using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Tests.Support.Events;
using GitOpsKafka.Ui;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Ui.Resources;

public sealed class SearchTests : ResourceConsole
{
    [Theory]
    [InlineData("BILL", "billing")]
    [InlineData("refunds", "support")]
    [InlineData("shipping")]
    public async Task Search_finds_a_group_by_its_id_or_its_topic(string text, params string[] expected)
    {
        await AddTopicAsync("orders.v1");
        await AddTopicAsync("refunds.v1");
        AddGroup("billing", "orders.v1", secondsBehind: 60);
        AddGroup("support", "refunds.v1", secondsBehind: 60);
        await PollAsync();

        var page = await Host.GetPageAsync($"/search?q={text}");

        Assert.Equal(expected.Select(id => $"{id}|orders|1,290"), RowsOf(page, "#groups"));
        Assert.Equal(
            expected.Select(id => Links.Group(Orders, id)),
            page.QuerySelectorAll("#groups tbody a").Select(link => link.GetAttribute("href"))
        );
    }

    [Theory]
    [InlineData("Retention.ms", "invoices.v1|spec.config[retention.ms]")]
    [InlineData("partitions", "orders.v1|spec.partitions")]
    [InlineData("spec.", "invoices.v1|spec.config[retention.ms]", "orders.v1|spec.partitions")]
    [InlineData("replicationFactor")]
    public async Task Search_finds_the_latest_changes_of_a_field(string text, params string[] expected)
    {
        WriteChanges();

        var page = await Host.GetPageAsync($"/search?q={text}");
        var list = await Host.GetJsonAsync($"/changes?field={text}");

        Assert.Equal(expected, RowsOf(page, "#fields").Select(row => string.Join('|', row.Split('|')[..2])));
        Assert.Equal(expected.Length, list.GetProperty("changes").GetProperty("items").GetArrayLength());
    }

    [Fact]
    public async Task Search_omits_the_changes_in_other_namespaces()
    {
        WriteChanges();
        Host.Viewer = Viewer.OfNamespaces("streaming");

        var page = await Host.GetPageAsync("/search?q=spec.");

        Assert.StartsWith("orders.v1|", Assert.Single(RowsOf(page, "#fields")), StringComparison.Ordinal);
    }

    private void WriteChanges()
    {
        var log = new HistoryLog(Host.Services.GetRequiredService<AuditIndex>());
        var commit = log.Observe("Tune the topics");
        var retention = new FieldDelta("spec.config[retention.ms]", SampleEvents.Json("1000"), null);
        log.Apply(HistoryLog.RequestOf(commit, HistoryLog.Orders));
        log.Apply(HistoryLog.RequestOf(commit, HistoryLog.Invoices) with { Deltas = [retention] });
    }
}
