using System.Net.Http.Headers;
using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Core.Canary;
using static GitOpsKafka.Tests.Integration.ExternalClusters.ExternalTeam;

namespace GitOpsKafka.Tests.Integration.ExternalClusters;

/// <summary>Monitors a broker that GitOpsKafka does not run, with only the permissions that the guides list.</summary>
[Collection(LivePlatformCollection.Name)]
[Trait("Category", "Soak")]
public sealed class ExternalMonitoringTests(LivePlatform platform, ITestOutputHelper output)
    : LiveTests(platform, output)
{
    private const SecuredListener Listener = SecuredListener.ScramSha512;
    private const string Monitoring =
        "monitoring: {canary: {enabled: true, timeout: 30s}, objectives: {availability: 50}}";

    private static readonly TimeSpan Deadline = TimeSpan.FromMinutes(2);

    [SkippableFact]
    public Task Lag_and_the_console_work_in_Observe_mode_and_the_canary_starts_in_Manage_mode() =>
        RunOnPlatformAsync(async () =>
        {
            await using var kafka = await SecuredKafka.StartAsync();
            var tools = new KafkaTools(kafka.Broker);
            var principal = kafka.PrincipalOf(Listener, SecuredKafka.Limited);
            await tools.TopicsAsync("--create", "--topic", "invoices");
            await tools.AllowAsync(principal, ["Describe"], "--topic", "invoices", "--group", "billing");
            string[] canaryOperations = ["Create", "Alter", "DescribeConfigs", "Write", "Read"];
            await tools.AllowAsync(principal, canaryOperations, "--topic", CanaryTopic.Name);
            await LeaveGroupBehindAsync(kafka.Broker.BootstrapServers, records: 7);
            await using var team = await CreateAsync(Platform, "monitored");
            await team.SetSecretAsync(kafka.SecretData(Listener, SecuredKafka.Limited));
            var connection = kafka.Spec(Listener, Legacy);

            await team.ApplyAsync(team.Cluster(connection, $"mode: Observe, {Monitoring}"));
            await Eventually.TrueAsync(async () => await ReadLagAsync() == "7", "the lag in the metrics", Deadline);
            await AssertConsoleShowsAsync(kafka.Address(Listener), lag: 7);
            Assert.DoesNotContain(CanaryTopic.Name, await tools.TopicsAsync("--list"), StringComparison.Ordinal);

            await team.ApplyAsync(team.Cluster(connection, $"ownership: {{topicPrefixes: [billing]}}, {Monitoring}"));
            await team.WaitForAsync(LegacyCluster, "SlaHealthy", "ObjectivesMet", Deadline);
            Assert.NotNull((await team.FindAsync(LegacyCluster))!.At("status", "sla"));
            await AssertWrongPasswordIsNoOutageAsync(kafka);
        });

    private static async Task LeaveGroupBehindAsync(string bootstrapServers, int records)
    {
        var config = new ProducerConfig { BootstrapServers = bootstrapServers };
        using var producer = new ProducerBuilder<Null, string>(config).Build();
        for (var record = 0; record <= records; record++)
            await producer.ProduceAsync("invoices", new Message<Null, string> { Value = "invoice" });
        var group = new ConsumerConfig
        {
            BootstrapServers = bootstrapServers,
            GroupId = "billing",
            AutoOffsetReset = AutoOffsetReset.Earliest,
            EnableAutoCommit = false,
        };
        using var consumer = new ConsumerBuilder<Null, string>(group).Build();
        consumer.Subscribe("invoices");
        consumer.Commit(consumer.Consume(Deadline));
        consumer.Close();
    }

    private static async Task AssertWrongPasswordIsNoOutageAsync(SecuredKafka kafka)
    {
        var endpoint = KafkaEndpoint.Of(kafka.Connection(Listener, SecuredKafka.Limited, "revoked"));
        using var client = new CanaryClient(_ => Task.FromResult(endpoint), Deadline, TimeProvider.System);
        await client.RefreshEndpointAsync(default);

        var failure = await Assert.ThrowsAsync<ServerApiException>(() => client.DescribeAsync(null, default));

        Assert.True(failure.IsRejection, failure.Message);
    }

    private async Task<string?> ReadLagAsync() =>
        (await Platform.Worker.GetAsync("metrics"))
            .Body.Split('\n')
            .FirstOrDefault(line =>
                line.StartsWith("kafka_consumergroup_lag{", StringComparison.Ordinal)
                && line.Contains("namespace=\"monitored\"", StringComparison.Ordinal)
            )
            ?.Split(' ')[1];

    private async Task AssertConsoleShowsAsync(string broker, int lag)
    {
        await using var console = ChildProcess.Start(
            "ui",
            "dotnet",
            [Checkout.GetProgramPath("cli"), "ui", "--port=0", "-n", "monitored", "--kubeconfig", Platform.Kubeconfig],
            Path.Combine(Platform.Plane.Folder, "external-ui.log")
        );
        string? FindUrl() =>
            Array.Find(console.ReadLogTail().Split('\n'), line => line.StartsWith("http://", StringComparison.Ordinal));
        await console.WaitUntilAsync(_ => Task.FromResult(FindUrl() is not null), Deadline, default);
        using var http = new HttpClient { BaseAddress = new Uri(FindUrl()!) };
        http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue(
            "Bearer",
            http.BaseAddress.Query.Split('=')[1]
        );

        await WaitForTextAsync($"/api/v1/clusters/monitored/{Legacy}", $"\"pod\":\"{broker}\"");
        await WaitForTextAsync("/api/v1/groups", $"\"lagRecords\":{lag}");

        Task WaitForTextAsync(string path, string text) =>
            Eventually.TrueAsync(
                async () =>
                {
                    using var response = await http.GetAsync(new Uri(path, UriKind.Relative));
                    using var json = JsonDocument.Parse(await response.Content.ReadAsStringAsync());
                    return JsonSerializer.Serialize(json).Contains(text, StringComparison.Ordinal);
                },
                $"{text} in {path}",
                Deadline
            );
    }
}
