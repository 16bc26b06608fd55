using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Tests.Support.Events;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Ui.Resources;

public sealed class TopicPageTests : ResourceConsole
{
    private const string Url = "/topics/streaming/orders.v1";

    [Fact]
    public async Task Access_comes_from_the_manifests_until_Kafka_responds()
    {
        await AddTopicAndUserAsync();
        await AllowAsync("legacy", AclOperation.Write);

        var before = await Host.GetPageAsync(Url);
        await PollAsync();
        var after = await Host.GetPageAsync(Url);

        Assert.Contains("From the manifests", TextOf(before.QuerySelector("#access")), StringComparison.Ordinal);
        Assert.Equal(
            ["admin|Allowed|Allowed|Super user", "billing|Allowed|No access|allow Read on topic \"orders.\"*"],
            RowsOf(before, "#access")
        );
        Assert.Equal("/users/streaming/billing", before.QuerySelector("#access tbody a")!.GetAttribute("href"));
        Assert.Contains("From the ACLs in Kafka", TextOf(after.QuerySelector("#access")), StringComparison.Ordinal);
        Assert.Equal(
            ["admin|Allowed|Allowed|Super user", "legacy|No access|Allowed|allow Write on topic \"orders.v1\""],
            RowsOf(after, "#access")
        );
    }

    [Theory]
    [InlineData("", false, "noAuthorizer")]
    [InlineData(""" "authorization": {}, """, false, "enforced")]
    [InlineData(
        """ "authorization": {}, "config": { "allow.everyone.if.no.acl.found": true }, """,
        false,
        "openByDefault"
    )]
    [InlineData(""" "authorization": {}, "config": { "allow.everyone.if.no.acl.found": true }, """, true, "enforced")]
    public async Task Topic_is_open_without_an_authorizer_or_by_default(string spec, bool hasAcl, string mode)
    {
        await AddTopicAsync("orders.v1");
        if (hasAcl)
            await AllowAsync("monitor", AclOperation.Describe);
        await ApplyClusterAsync(spec);
        await PollAsync();

        var access = (await Host.GetJsonAsync(Url)).GetProperty("details").GetProperty("access");
        var text = TextOf((await Host.GetPageAsync(Url)).QuerySelector("#access"));

        Assert.Equal(mode, access.GetProperty("mode").GetString());
        Assert.Equal(mode != "enforced", text.Contains("Every client can read and write", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Viewer_who_may_not_read_users_sees_no_user_name()
    {
        await AddTopicAndUserAsync();
        await AllowAsync("billing", AclOperation.Read);
        await AllowAsync("legacy", AclOperation.Write);
        await AllowAsync("*", AclOperation.Read);
        await PollAsync();
        Host.Viewer = new Viewer([new("KafkaTopic", "streaming"), new("KafkaCluster", "streaming")]);

        var page = await Host.GetPageAsync(Url);

        Assert.DoesNotMatch("billing|legacy", await BothFormsAsync(Url));
        Assert.Equal(["Every other principal", "admin"], RowsOf(page, "#access").Select(row => row.Split('|')[0]));
        Assert.Contains(
            "Users that you may not read are omitted",
            TextOf(page.QuerySelector("#access")),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Viewer_who_may_not_read_the_cluster_gets_nothing_from_Kafka_or_from_its_spec()
    {
        await AddTopicAndUserAsync();
        await AllowAsync("legacy", AclOperation.Write);
        AddGroup("fraud-detection", "orders.v1", secondsBehind: 60);
        await ApplyClusterAsync(conditions: Ready("False", "NodesNotReady", "the disk is full"));
        await PollAsync();
        Assert.Contains("the disk is full", await Host.GetTextAsync(Url), StringComparison.Ordinal);
        Host.Viewer = new Viewer([new("KafkaTopic", "streaming"), new("KafkaUser", "streaming")]);

        var page = await Host.GetPageAsync(Url);

        Assert.DoesNotMatch("legacy|admin|fraud|MiB|disk is full|NotFound", await BothFormsAsync(Url));
        Assert.DoesNotMatch("MiB|1,290", TextOf((await Host.GetPageAsync("/topics")).QuerySelector("tbody")));
        Assert.StartsWith("billing|", Assert.Single(RowsOf(page, "#access")), StringComparison.Ordinal);
        Assert.Empty(RowsOf(page, "#partitions"));
    }

    [Fact]
    public async Task Configuration_is_compared_with_Kafka_after_the_page_was_opened()
    {
        await AddTopicAsync("orders.v1");
        await ApplyAsync(
            "KafkaTopic/streaming/orders.v1",
            """ "clusterRef": { "name": "orders" }, "config": { "retention.ms": 1000, "segment.ms": 60000 } """
        );
        var changes = new Dictionary<string, string?> { ["retention.ms"] = "5000", ["segment.ms"] = "60000" };
        await Admin.AlterTopicConfigAsync("orders.v1", changes, CancellationToken.None);
        await PollAsync();

        var before = await Host.GetPageAsync(Url);
        await PollAsync();
        var after = await Host.GetPageAsync(Url);

        Assert.Equal(["retention.ms|1000", "segment.ms|60000"], RowsOf(before, "#configuration"));
        Assert.Equal(["retention.ms|1000|5000 Differs", "segment.ms|60000|60000"], RowsOf(after, "#configuration"));
    }

    [Fact]
    public async Task Page_keeps_the_last_partitions_while_Kafka_is_unreachable()
    {
        await AddTopicAsync("orders.v1");
        await SetPodAsync(2, "r1", isReady: false);
        await PollAsync();
        await SetPodAsync(0, "r1", isReady: false);
        await SetPodAsync(1, "r1", isReady: false);
        await PollAsync();

        var page = await Host.GetPageAsync(Url);

        Assert.Equal(
            ["under-replicated", "under-replicated"],
            RowsOf(page, "#partitions").Select(row => row.Split('|')[1])
        );
        Assert.Matches("no broker .* is reachable. Last updated 30s ago", TextOf(page.QuerySelector("main > .notice")));
    }

    [Fact]
    public async Task Page_shows_the_groups_and_the_history_of_the_topic()
    {
        await AddTopicAsync("orders.v1");
        AddGroup("billing", "orders.v1", secondsBehind: 60);
        await PollAsync();
        var log = new HistoryLog(Host.Services.GetRequiredService<AuditIndex>());
        var change = log.Apply(HistoryLog.RequestOf(log.Observe("Add partitions"), HistoryLog.Orders));

        var page = await Host.GetPageAsync(Url);

        Assert.StartsWith("billing|Stable|1|1,290|", Assert.Single(RowsOf(page, "#groups")), StringComparison.Ordinal);
        Assert.NotNull(page.QuerySelector($"#history a[href='/changes/{change}']"));
    }

    [Fact]
    public async Task Topic_may_be_open_by_default_while_the_ACLs_in_Kafka_are_unknown()
    {
        await AddTopicAsync("orders.v1");
        await ApplyClusterAsync(""" "authorization": {}, "config": { "allow.everyone.if.no.acl.found": true }, """);

        var title = (await Host.GetPageAsync(Url)).QuerySelector("#access .notice-title");

        Assert.Equal("This topic may be open to every client", TextOf(title));
    }

    [Fact]
    public async Task Groups_of_a_topic_whose_lag_is_not_measured_are_unknown()
    {
        await AddTopicAsync("orders.v1");
        AddGroup("billing", "orders.v1", secondsBehind: 60);
        await ApplyClusterAsync(""" "monitoring": { "consumerLag": { "topics": { "exclude": ["orders.v1"] } } }, """);
        await PollAsync();

        var page = await Host.GetPageAsync(Url);
        var row = Assert.Single(RowsOf(await Host.GetPageAsync("/topics"), "main"));

        Assert.Equal("The consumer groups are unknown", TextOf(page.QuerySelector("#groups .empty-title")));
        Assert.Matches("other consumers may exist", TextOf(page.QuerySelector("main > .notice")));
        Assert.EndsWith("MiB|–|–|–", row, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Topic_whose_cluster_is_missing_says_so()
    {
        await ApplyAsync("KafkaTopic/streaming/orders.v1", """ "clusterRef": { "name": "typo" } """);

        var notice = (await Host.GetPageAsync(Url)).QuerySelector("main > .notice");

        Assert.Matches("NotFound KafkaCluster typo : .* correct the reference", TextOf(notice));
    }

    private async Task AddTopicAndUserAsync()
    {
        await AddTopicAsync("orders.v1");
        await ApplyAsync(
            "KafkaUser/streaming/billing",
            """
            "clusterRef": { "name": "orders" },
            "acls": [{ "resource": { "type": "topic", "name": "orders.", "patternType": "prefixed" },
                       "operations": ["Read"] }]
            """
        );
    }

    private Task AllowAsync(string user, AclOperation operation) =>
        Admin.AddAclsAsync(
            user,
            [new AclBinding(new AclResource { Name = "orders.v1" }, operation, AclPermission.Allow, "*")],
            CancellationToken.None
        );
}
