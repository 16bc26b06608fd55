namespace GitOpsKafka.Tests.Unit.Ui.Resources;

public sealed class ExternalClusterPageTests : ResourceConsole
{
    private const string LegacyUrl = "/clusters/streaming/legacy";

    [Fact]
    public async Task Overview_counts_an_external_cluster_and_links_to_its_page()
    {
        await ApplyLegacyAsync();

        var overview = await Host.GetPageAsync("/");

        var card = overview.QuerySelector($"#clusters a[href='{LegacyUrl}']")!.Closest(".cluster-card");
        Assert.Contains("External cluster in Observe mode 5 brokers", TextOf(card), StringComparison.Ordinal);
        Assert.Equal("Clusters 2 all ready", TextOf(overview.QuerySelector(".tiles > *")));
    }

    [Fact]
    public async Task Page_shows_the_connection_before_Kafka_has_responded()
    {
        await ApplyLegacyAsync();

        var page = TextOf((await Host.GetPageAsync(LegacyUrl)).QuerySelector("main"));

        Assert.Contains("Mode Observe Provider Aiven Bootstrap servers 127.0.0.1:9093", page, StringComparison.Ordinal);
        Assert.Contains("Cluster ID pinned-id", page, StringComparison.Ordinal);
        Assert.Contains("Waiting for the first response", page, StringComparison.Ordinal);
    }

    private async Task ApplyLegacyAsync() =>
        await ApplyAsync(
            "ExternalKafkaCluster/streaming/legacy",
            """ "connection": { "bootstrapServers": "127.0.0.1:9093" }, "mode": "Observe", "provider": "Aiven" """,
            $""" "clusterId": "pinned-id", "brokers": 5, "conditions": [{Ready()}] """
        );
}
