using Confluent.Kafka;
using GitOpsKafka.Core.Connections;
using static GitOpsKafka.Tests.Integration.ExternalClusters.ExternalTeam;

namespace GitOpsKafka.Tests.Integration.ExternalClusters;

/// <summary>Tests that <c>plan --with-kafka</c> says what a real broker will do.</summary>
[Collection(LivePlatformCollection.Name)]
public sealed class ExternalPlanTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    private const string Archive = "archive";

    [SkippableFact]
    [Trait("Category", "Soak")]
    public Task Switch_to_Manage_shows_its_reverts_the_records_at_risk_and_what_Kafka_rejects() =>
        RunOnPlatformAsync(async () =>
        {
            var config = new Dictionary<string, string> { ["retention.ms"] = "-1", ["compression.type"] = "gzip" };
            await Platform.Admin.CreateTopicAsync(Archive, 2, 1, config, default);
            await Platform.Admin.CreateTopicAsync("sales", 1, 1, config, default);
            await Platform.Admin.CreateTopicAsync("tax_eu", 1, 1, config, default);
            Produce(count: 30, age: TimeSpan.FromDays(2));
            Produce(count: 12, age: TimeSpan.Zero);
            await using var team = await CreateAsync(Platform, "archivists");
            var connection = new KafkaConnectionSpec { BootstrapServers = Platform.Kafka.BootstrapServers };
            var archive = team.Topic(Archive, "config: {retention.ms: 3600000}");
            await team.PushAsync(
                team.Cluster(connection, "mode: Observe")
                    + archive
                    + team.Topic("sales", "config: {compression.type: gzip}")
            );
            await team.WaitForAsync($"KafkaTopic/{Archive}", "Blocked", "DriftReportOnly");
            await team.WaitForAsync("KafkaTopic/sales", "Ready", "Observed");

            var plan = await PlanAsync(
                team.Cluster(connection)
                    + archive
                    + team.Topic("sales", "config: {confluent.tier.enable: true}")
                    + team.Topic("archive-copy", "partitions: 1")
                    + team.Topic("tax.eu")
                    + team.Topic("wide", "partitions: 1, replicationFactor: 3")
            );

            var revert = ChangeOf(plan, Archive);
            Assert.Equal("retention.ms unlimited → 1h", revert.GetProperty("dataLoss").GetString());
            Assert.True(!revert.TryGetProperty("blocked", out var blocked) || blocked.ValueKind == JsonValueKind.Null);
            var records = revert.GetProperty("records");
            Assert.Equal((30, 42), (records.GetProperty("atRisk").GetInt32(), records.GetProperty("total").GetInt32()));
            Assert.Contains("keep the current value of compression.type", ChangeOf(plan, "sales").GetRawText());
            Assert.Collection(
                RejectionsOf(plan),
                rejection => Assert.Contains("Unknown topic config name: confluent.tier.enable", rejection),
                rejection => Assert.Contains("collides with existing topic", rejection),
                rejection => Assert.Contains("only 1 broker", rejection)
            );

            var topics = await Platform.Admin.DescribeTopicsAsync([Archive, "archive-copy"], default);
            Assert.Equal(config, Assert.Single(topics).Value.Config);
        });

    private static JsonElement ChangeOf(JsonElement plan, string name) =>
        plan.GetProperty("changes")
            .EnumerateArray()
            .Single(change => change.GetProperty("resource").GetString() == $"KafkaTopic/archivists/{name}");

    private static string[] RejectionsOf(JsonElement plan) => plan.GetProperty("rejections").Deserialize<string[]>()!;

    private void Produce(int count, TimeSpan age)
    {
        var config = new ProducerConfig { BootstrapServers = Platform.Kafka.BootstrapServers };
        using var producer = new ProducerBuilder<Null, string>(config).Build();
        var timestamp = new Timestamp(TimeProvider.System.GetUtcNow() - age);
        for (var index = 0; index < count; index++)
            producer.Produce(
                new TopicPartition(Archive, index % 2),
                new() { Value = "invoice", Timestamp = timestamp }
            );
        Assert.Equal(0, producer.Flush(TimeSpan.FromSeconds(60)));
    }

    /// <summary>The clusters of other tests have no brokers behind their Services, so they get the real one.</summary>
    private async Task<JsonElement> PlanAsync(string manifests)
    {
        var clusters = await Platform.Api.ListAsync(KeyOf("KafkaCluster", "any").Type, null, null, default);
        string[] command =
        [
            Checkout.GetProgramPath("cli"),
            .. "plan - --with-kafka --output json --fail-on denied".Split(' '),
            "--kubeconfig",
            Platform.Kubeconfig,
            .. clusters.Items.SelectMany(cluster =>
                new[]
                {
                    "--kafka-bootstrap",
                    $"{cluster.Key.Namespace}/{cluster.Key.Name}={Platform.Kafka.BootstrapServers}",
                }
            ),
        ];
        var run = await ToolRun.RunAsync("dotnet", command, default, input: manifests);
        Assert.True(run.ExitCode == 3, $"exit code {run.ExitCode}: {run.Error}");
        return JsonSerializer.Deserialize<JsonElement>(run.Output);
    }
}
