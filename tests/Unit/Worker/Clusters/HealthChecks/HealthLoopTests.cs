using System.Diagnostics.Metrics;
using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Canary;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using GitOpsKafka.Worker.Clusters;
using GitOpsKafka.Worker.Clusters.Health;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.HealthChecks;

/// <summary>
/// Tests a worker that monitors a cluster on a simulated platform. The cluster's topic has a replica on every broker.
/// </summary>
public sealed class HealthLoopTests
{
    [Fact]
    public void Loss_and_recovery_of_a_broker_are_reported() =>
        Run(
            async (platform, worker) =>
            {
                Assert.Equal(
                    [
                        "PartitionsHealthy True AllInSync",
                        "QuorumHealthy True VotersFollow",
                        "DiskHealthy True DiskSpaceLeft",
                    ],
                    await GetHealthConditionsAsync(platform)
                );
                var since = await GetTransitionTimeAsync(platform, "PartitionsHealthy");

                platform.Nodes.StartOnly(pod => pod.Key.Name != "orders-brokers-1");
                await platform.DeletePodAsync("orders-brokers-1");
                await platform.WaitAsync(30);

                Assert.Equal("PartitionsHealthy False UnderReplicated", (await GetHealthConditionsAsync(platform))[0]);
                Assert.Equal(2, ReadMetric(worker, "gitopskafka.cluster.partitions")["orders under_replicated"]);
                Assert.Equal(1, ReadMetric(worker, "gitopskafka.cluster.nodes")["orders unready"]);
                Assert.True(await GetTransitionTimeAsync(platform, "PartitionsHealthy") > since);
                Assert.Equal(["Warning UnderReplicated"], await GetEventsAsync(platform));

                platform.Nodes.StartOnly(_ => true);
                await platform.DeletePodAsync("orders-brokers-1");
                await platform.WaitAsync(40);

                Assert.Equal("PartitionsHealthy True AllInSync", (await GetHealthConditionsAsync(platform))[0]);
                Assert.Equal(["Normal AllInSync", "Warning UnderReplicated"], await GetEventsAsync(platform));
                Assert.Equal(0, ReadMetric(worker, "gitopskafka.cluster.partitions")["orders under_replicated"]);
                Assert.Equal(0.5, ReadMetric(worker, "gitopskafka.cluster.disk.used.ratio")["orders orders-brokers-1"]);
            }
        );

    [Fact]
    public void Canary_topic_does_not_affect_the_health() =>
        Run(
            async (platform, worker) =>
            {
                await platform.Orders.DeleteTopicAsync("orders.v1", default);
                await platform.Orders.CreateTopicAsync(CanaryTopic.Name, 3, 3, CanaryTopic.Config(2), default);

                platform.Nodes.StartOnly(pod => pod.Key.Name != "orders-brokers-1");
                await platform.DeletePodAsync("orders-brokers-1");
                await platform.WaitAsync(30);

                Assert.Equal(1, ReadMetric(worker, "gitopskafka.cluster.nodes")["orders unready"]);
                Assert.Equal("PartitionsHealthy True AllInSync", (await GetHealthConditionsAsync(platform))[0]);
            }
        );

    [Fact]
    public void All_workers_export_metrics_but_only_the_assigned_worker_reports_a_lost_broker() =>
        Run(
            async (platform, worker) =>
            {
                var assignment = worker.GetRequiredService<WorkerAssignment>();
                assignment.Update([], 12);
                platform.Nodes.StartOnly(pod => pod.Key.Name != "orders-brokers-1");
                await platform.DeletePodAsync("orders-brokers-1");
                await platform.WaitAsync(30);

                Assert.Equal(2, ReadMetric(worker, "gitopskafka.cluster.partitions")["orders under_replicated"]);
                Assert.Empty(await GetEventsAsync(platform));

                // The other worker crashed, perhaps together with the broker, before it could report the loss.
                assignment.Update([.. Enumerable.Range(0, 12)], 12);
                await platform.WaitAsync(30);
                Assert.Equal(["Warning UnderReplicated"], await GetEventsAsync(platform));
                Assert.Equal("PartitionsHealthy False UnderReplicated", (await GetHealthConditionsAsync(platform))[0]);
            }
        );

    [Fact]
    public void Evictions_are_blocked_while_a_broker_is_down() =>
        Run(
            async (platform, _) =>
            {
                await platform.Orders.AlterTopicConfigAsync(
                    "orders.v1",
                    new Dictionary<string, string?> { ["min.insync.replicas"] = "2" },
                    default
                );
                platform.Nodes.StartOnly(pod => pod.Key.Name != "orders-brokers-1");
                await platform.DeletePodAsync("orders-brokers-1");
                await platform.WaitAsync(30);

                var budget = await platform.Api.GetAsync(
                    new ObjectKey(ResourceType.PodDisruptionBudgets, "streaming", "orders-brokers"),
                    default
                );
                Assert.Equal(0, budget!.At("spec", "maxUnavailable")!.Value.GetInt32());
            }
        );

    [Fact]
    public void Status_is_not_written_while_the_health_is_unchanged() =>
        Run(
            async (platform, _) =>
            {
                var before = (await GetLiveClusterAsync(platform)).ResourceVersion;

                await platform.WaitAsync(600);

                Assert.Equal(before, (await GetLiveClusterAsync(platform)).ResourceVersion);
            }
        );

    [Fact]
    public void Health_becomes_unknown_when_no_broker_is_ready() =>
        Run(
            async (platform, worker) =>
            {
                platform.Nodes.StartOnly(pod => !pod.Key.Name.StartsWith("orders-brokers-", StringComparison.Ordinal));
                foreach (var ordinal in Enumerable.Range(0, 3))
                    await platform.DeletePodAsync($"orders-brokers-{ordinal}");
                await platform.WaitAsync(30);

                Assert.All(await GetHealthConditionsAsync(platform), check =>
                    Assert.EndsWith(" Unknown NoBrokerReady", check, StringComparison.Ordinal)
                );
                Assert.Equal(
                    ["Warning NoBrokerReady", "Warning NoBrokerReady", "Warning NoBrokerReady"],
                    await GetEventsAsync(platform)
                );
                Assert.Empty(ReadMetric(worker, "gitopskafka.cluster.partitions"));
                Assert.Equal(1, ReadMetric(worker, "gitopskafka.cluster.condition")["orders DiskHealthy Unknown"]);
            }
        );

    [Fact]
    public void Lost_majority_is_reported_even_though_the_quorum_does_not_respond() =>
        Run(
            async (platform, _) =>
            {
                platform.Nodes.StartOnly(pod =>
                    !pod.Key.Name.StartsWith("orders-controllers-", StringComparison.Ordinal)
                );
                await platform.DeletePodAsync("orders-controllers-0");
                await platform.DeletePodAsync("orders-controllers-1");
                await platform.WaitAsync(30);

                Assert.Equal(
                    [
                        "PartitionsHealthy True AllInSync",
                        "QuorumHealthy False MajorityLost",
                        "DiskHealthy True DiskSpaceLeft",
                    ],
                    await GetHealthConditionsAsync(platform)
                );
            }
        );

    [Fact]
    public void Resource_metric_counts_resources_by_readiness() =>
        Run(
            async (platform, worker) =>
            {
                var topic = await platform.ApplyAsync(World.Topic().Manifest);
                await platform.WaitAsync(20);
                Assert.Equal(1, ReadMetric(worker, "gitopskafka.resources")["KafkaTopic unknown"]);

                await worker
                    .GetRequiredService<StatusWriter>()
                    .WriteAsync(
                        topic,
                        TopicStatus.Of(
                            topic,
                            null,
                            new Health.Stalled("Refused", "Kafka refused it"),
                            platform.Clock.GetUtcNow()
                        ),
                        default
                    );
                await platform.WaitAsync(20);
                Assert.Equal(1, ReadMetric(worker, "gitopskafka.resources")["KafkaTopic false"]);
            }
        );

    [Theory]
    [InlineData("Interval", "00:00:00.5")]
    [InlineData("MaxDiskUsage", "0")]
    [InlineData("MaxDiskUsage", "1.1")]
    [InlineData("MaxVoterLag", "02:00:00")]
    public async Task Out_of_range_options_are_rejected_at_startup(string name, string value)
    {
        var configuration = new ConfigurationBuilder()
            .AddInMemoryCollection([new($"HealthChecks:{name}", value)])
            .Build();
        using var services = new ServiceCollection()
            .AddHealthChecking(configuration.GetSection(HealthOptions.Section))
            .BuildServiceProvider();

        var exception = await Assert.ThrowsAsync<OptionsValidationException>(() =>
            services.ValidateOptionsAsync(CancellationToken.None)
        );

        Assert.Contains(name, Assert.Single(exception.Failures), StringComparison.Ordinal);
    }

    private static void Run(Func<SimulatedPlatform, IServiceProvider, Task> test)
    {
        var platform = new SimulatedPlatform();
        platform.Run(async () =>
        {
            await using var worker = platform
                .WorkerServices()
                .AddMetrics()
                .AddSingleton<ClusterStatusLoop>()
                .AddHealthChecking(new ConfigurationBuilder().Build().GetSection(HealthOptions.Section))
                .BuildServiceProvider();
            await using var loops = new BackgroundLoops(
                worker.GetRequiredService<WatchCaches>().RunAsync,
                worker.RunLoopAsync<ClusterStatusLoop>,
                worker.RunLoopAsync<HealthLoop>
            );
            await CreateClusterAsync(platform);
            await test(platform, worker);
        });
    }

    private static async Task CreateClusterAsync(SimulatedPlatform platform)
    {
        var cluster = World.Cluster();
        await platform.ApplyAsync(cluster.Manifest);
        var uid = (await platform.Api.GetAsync(cluster.Manifest.Key, default))!.Uid;
        foreach (
            var rendered in GitOpsKafka.Core.Kinds.Clusters.Rendering.ClusterRenderer.Render(
                (KafkaCluster)cluster.Value,
                uid
            )
        )
            await platform.ApplyAsync(rendered);
        await platform.WaitAsync(20);
        await platform.Orders.CreateTopicAsync("orders.v1", 2, 3, ImmutableDictionary<string, string>.Empty, default);
        await platform.WaitAsync(30);
        foreach (
            var kubernetesEvent in (await platform.Api.ListAsync(ResourceType.Events, "streaming", null, default)).Items
        )
            await platform.Api.DeleteAsync(kubernetesEvent.Key, null, default);
    }

    private static async Task<KubeObject> GetLiveClusterAsync(SimulatedPlatform platform) =>
        (await platform.Api.GetAsync(World.Cluster().Manifest.Key, default))!;

    private static async Task<IReadOnlyList<Condition>> GetConditionsAsync(SimulatedPlatform platform) =>
        ResourceJson.Read<KafkaCluster>((await GetLiveClusterAsync(platform)).Json).Status!.Conditions;

    private static async Task<string[]> GetHealthConditionsAsync(SimulatedPlatform platform) =>
        [
            .. (await GetConditionsAsync(platform))
                .Where(condition => condition.Type.EndsWith("Healthy", StringComparison.Ordinal))
                .Select(condition => $"{condition.Type} {condition.Status} {condition.Reason}"),
        ];

    private static async Task<DateTimeOffset> GetTransitionTimeAsync(SimulatedPlatform platform, string type) =>
        (await GetConditionsAsync(platform)).Single(condition => condition.Type == type).LastTransitionTime!.Value;

    private static async Task<IEnumerable<string>> GetEventsAsync(SimulatedPlatform platform) =>
        (await platform.Api.ListAsync(ResourceType.Events, "streaming", null, default))
            .Items.Select(item => $"{item.At("type")} {item.At("reason")}")
            .Order(StringComparer.Ordinal);

    /// <summary>Returns the measurements of a metric, keyed by their label values except the namespace.</summary>
    private static Dictionary<string, double> ReadMetric(IServiceProvider worker, string name) =>
        MetricRecorder
            .ReadGauge(worker.GetRequiredService<IMeterFactory>(), name)
            .ToDictionary(
                series => string.Join(' ', series.Tags.Where(tag => tag.Key != "namespace").Select(tag => tag.Value)),
                series => series.Value
            );
}
