using AngleSharp.Dom;

namespace GitOpsKafka.Tests.Unit.Ui.Resources;

/// <summary>Tests the forms "New topic" and "New access".</summary>
public sealed class DraftFormTests : ResourceConsole
{
    private const string Spec = """ "version": "4.2.1", "brokers": { "replicas": 3 }, "authorization": {} """;

    [Theory]
    [InlineData("KafkaCluster", "archive")]
    [InlineData("KafkaCluster", "payments")]
    [InlineData("ExternalKafkaCluster", "orders")]
    public async Task Access_is_drafted_for_the_cluster_of_the_topic(string kind, string name)
    {
        const string External = """ "connection": { "bootstrapServers": "127.0.0.1:9093" } """;
        await ApplyAsync($"{kind}/streaming/{name}", kind == "KafkaCluster" ? Spec : External);
        await ApplyAsync(
            "KafkaTopic/streaming/invoices",
            $$""" "clusterRef": { "kind": "{{kind}}", "name": "{{name}}" }, "topicName": "Invoices_v1" """
        );
        var topic = await Host.GetPageAsync("/topics/streaming/invoices");
        var link = topic.QuerySelectorAll("a.button").Single(button => TextOf(button) == "Grant access");

        var form = await Host.GetPageAsync($"{link.GetAttribute("href")}&user=billing");

        var manifest = ManifestOf(form);
        Assert.Contains($"name: {name}\n", manifest, StringComparison.Ordinal);
        Assert.Contains("name: Invoices_v1\n", manifest, StringComparison.Ordinal);
        Assert.Equal(kind != "KafkaCluster", manifest!.Contains("ExternalKafkaCluster", StringComparison.Ordinal));
        Assert.DoesNotContain("no manifest here declares", MessagesOf(form), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/new/topic?name=invoices")]
    [InlineData("/new/topic?name=invoices&target=streaming")]
    [InlineData("/new/access?user=billing&topics=invoices&target=streaming")]
    public async Task Form_does_not_guess_among_several_clusters(string url)
    {
        var withOne = await Host.GetPageAsync(url);
        await ApplyAsync("KafkaCluster/streaming/archive", Spec);

        var withTwo = await Host.GetPageAsync(url);

        Assert.NotNull(ManifestOf(withOne));
        Assert.Null(ManifestOf(withTwo));
        Assert.Contains("choose the namespace and the cluster", MessagesOf(withTwo), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("billing", "invoces", "check its name")]
    [InlineData("web", "invoces", "check its name")]
    [InlineData("billing", "invoices", "KafkaCluster/streaming/orders has a topic of that name")]
    public async Task Topic_that_the_cluster_lacks_gets_a_note(string user, string topic, string advice)
    {
        await AddTopicAsync("invoices");
        await ApplyAsync("KafkaCluster/streaming/archive", Spec);
        await ApplyAsync(
            "KafkaUser/streaming/web",
            """ "clusterRef": { "name": "archive" }, "authentication": { "type": "scram-sha-512" } """
        );

        var form = await Host.GetPageAsync(
            $"/new/access?target=streaming+on+streaming/archive&user={user}&topics={topic}"
        );

        Assert.Contains(
            $"no manifest here declares topic {topic} on KafkaCluster/streaming/archive; {advice}",
            MessagesOf(form),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("retention=30", "use a unit (d, h, m, s or ms)")]
    [InlineData("retention=1w", "use a unit (d, h, m, s or ms)")]
    [InlineData("retentionBytes=500m", "use a unit (Ki, Mi, Gi")]
    [InlineData("retentionBytes=5000m", "use a unit (Ki, Mi, Gi")]
    [InlineData("retentionBytes=500", "use a unit (Ki, Mi, Gi")]
    [InlineData("retentionBytes=1GB", "use a unit (Ki, Mi, Gi")]
    [InlineData("config=retention.bytes%3D500m", "use a unit (Ki, Mi, Gi")]
    [InlineData("config=retention.ms%3D1d&retention=7d", "remove one of them")]
    public async Task Ambiguous_value_is_an_error_and_yields_no_manifest(string query, string error)
    {
        var form = await Host.GetPageAsync($"/new/topic?name=invoices&{query}");

        Assert.Contains(error, MessagesOf(form), StringComparison.Ordinal);
        Assert.Null(ManifestOf(form));
    }

    [Theory]
    [InlineData("retention=7d", "retention.ms: 604800000\n")]
    [InlineData("retention=-1", "retention.ms: -1\n")]
    [InlineData("retentionBytes=500Mi", "retention.bytes: 524288000\n")]
    [InlineData("retentionBytes=1073741824", "retention.bytes: 1073741824\n")]
    [InlineData("config=segment.ms%3D3600000", "segment.ms: 3600000\n")]
    public async Task Unit_is_converted(string query, string line) =>
        Assert.Contains(
            line,
            ManifestOf(await Host.GetPageAsync($"/new/topic?name=invoices&{query}")),
            StringComparison.Ordinal
        );

    private static string? ManifestOf(IDocument form) => form.QuerySelector("#draft pre")?.TextContent;

    private static string MessagesOf(IDocument form) => TextOf(form.QuerySelector("#draft [role=status]"));
}
