namespace GitOpsKafka.Tests.Unit.Ui.Resources;

public sealed class ConnectCardTests : ResourceConsole
{
    [Theory]
    [InlineData("Read", "kcat (consume)")]
    [InlineData("Write", "kcat (produce)")]
    [InlineData("All", "kcat (consume)", "kcat (produce)")]
    public async Task Card_has_the_kcat_commands_that_the_ACLs_allow(string operation, params string[] expected)
    {
        await ApplyAsync(
            Orders.ToString(),
            """
            "version": "4.2.1", "brokers": { "replicas": 3 }, "authorization": {},
            "listeners": [{ "name": "apps", "port": 9093, "tls": true, "authentication": { "type": "scram-sha-512" } }]
            """,
            """ "listeners": [{ "name": "apps", "bootstrapServers": "orders.streaming.svc:9093" }] """
        );
        await AddTopicAsync("orders.v1");
        await ApplyAsync(
            "KafkaUser/streaming/billing",
            $$"""
            "clusterRef": { "name": "orders" }, "authentication": { "type": "scram-sha-512" },
            "acls": [{ "resource": { "type": "topic", "name": "orders.v1" }, "operations": ["{{operation}}"] }]
            """
        );

        var page = await Host.GetPageAsync("/topics/streaming/orders.v1");

        Assert.Equal(
            ["Java", ".NET", "Python", "Go", .. expected],
            page.QuerySelectorAll("#connect summary").Select(TextOf)
        );
        Assert.Contains("librdkafka 2.6.1", TextOf(page.QuerySelector("#connect")), StringComparison.Ordinal);
    }
}
