using System.Diagnostics;
using Confluent.Kafka;
using GitOpsKafka.Tests.Support.Scenarios;
using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>
/// Tests the Kafka versions and metadata modes that the other tests do not cover, with one small cluster at a time.
/// </summary>
[Collection(RealPlatformCollection.Name)]
public sealed class VersionTests(RealPlatform platform, ITestOutputHelper output) : IAsyncLifetime
{
    private const string Namespace = "versions";

    private const string ManifestFile = "versions.yaml";

    private const int RecordCount = 1000;

    private static readonly CancellationToken None = CancellationToken.None;

    private FileServer? _exporter;

    private NamespacePods Pods => new(platform.Kubernetes, platform.Cluster.Kubectl, Namespace);

    /// <summary>
    /// The harness's own nodes download the JMX exporter from this machine. Other clusters use the default URL.
    /// </summary>
    private string Download =>
        _exporter is null ? "{}" : $"{{url: \"{_exporter.Url}\", sha256: \"{_exporter.Sha256}\"}}";

    public async Task InitializeAsync()
    {
        if (
            platform.SkipReason is null
            && platform.Cluster.IsLocal
            && TestDependencies.Current.JmxExporterJar is { } jar
        )
            _exporter = new FileServer(await System.IO.File.ReadAllBytesAsync(jar, None), platform.Cluster.Host);
    }

    public async Task DisposeAsync()
    {
        if (_exporter is not null)
            await _exporter.DisposeAsync();
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public Task KRaft_cluster_becomes_ready_and_serves_clients() =>
        RunOnClusterAsync("3.9.2", "controllers", name => AssertServesAsync(name, name));

    /// <summary>The cluster is never in a Git repository.</summary>
    [SkippableFact]
    [Trait("Category", "Soak")]
    public Task Cluster_applied_with_kubectl_becomes_ready_and_serves_clients() =>
        RunOnClusterAsync("4.2.1", "controllers", name => AssertServesAsync(name, name), useKubectl: true);

    [SkippableFact]
    [Trait("Category", "Soak")]
    public Task ZooKeeper_cluster_becomes_ready_and_serves_clients() =>
        RunOnClusterAsync("3.9.2", "zookeeper", async name =>
        {
            await AssertServesAsync(name, name);
            if (Campaign.IsSoak)
                await AssertZooKeeperRestartsOneServerAtATimeAsync(name);
        });

    private async Task AssertZooKeeperRestartsOneServerAtATimeAsync(string name)
    {
        var before = await Pods.GetUidsAsync();

        // The same commit also changes a dynamic broker setting.
        var commit = await PreviewedCommit.PlanAsync(
            platform,
            $"KafkaCluster/{Namespace}/{name}",
            ManifestFile,
            SmallManifests
                .All(name, "3.9.2", "zookeeper", Download)
                .Replace(
                    "    replicas: 3\n",
                    "    replicas: 3\n    config: {tickTime: 3000}\n",
                    StringComparison.Ordinal
                )
                .Replace("  config: {offsets", "  config: {num.io.threads: 12, offsets", StringComparison.Ordinal)
        );
        await commit.PushAsync();
        var minStarted = 3;
        var startedAt = Stopwatch.GetTimestamp();
        await Eventually.TrueAsync(
            async () =>
            {
                var started = await GetStartedPodUidsAsync($"{name}-zookeeper-");
                minStarted = Math.Min(minStarted, started.Count);
                return started.Count == 3 && started.All(pod => pod.Value != before[pod.Key]);
            },
            "all three ZooKeeper pods to be recreated",
            TimeSpan.FromMinutes(4)
        );
        output.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"three ZooKeeper servers restarted one after another in "
                    + $"{Stopwatch.GetElapsedTime(startedAt).TotalSeconds:0.0} s"
            )
        );

        Assert.Equal(2, minStarted);
        Assert.Equal(before[$"{name}-brokers-0"], (await Pods.GetUidsAsync())[$"{name}-brokers-0"]);
        await platform.WaitForConditionAsync($"kafkacluster/{name}", "True", TimeSpan.FromMinutes(4), Namespace);
        await commit.AssertPreviewWasAccurateAsync(output);
        await AssertServesAsync(name, "after");
        var settings = await Pods.RunKafkaToolAsync(
            $"{name}-brokers-0",
            null,
            "kafka-configs.sh",
            "--bootstrap-server",
            $"{name}-bootstrap.{Namespace}.svc:9092",
            "--describe",
            "--entity-type",
            "brokers",
            "--entity-name",
            "0",
            "--all"
        );
        Assert.Contains("DYNAMIC_DEFAULT_BROKER_CONFIG:num.io.threads=12", settings);
    }

    private async Task RunOnClusterAsync(
        string version,
        string quorum,
        Func<string, Task> scenario,
        bool useKubectl = false
    )
    {
        Skip.If(platform.SkipReason is not null, platform.SkipReason);
        Skip.If(
            TestDependencies.Current.KafkaVersionSkipReason(version) is not null,
            TestDependencies.Current.KafkaVersionSkipReason(version)
        );
        Skip.If(platform.Cluster.IsLocal && _exporter is null, TestDependencies.Current.JmxExporterSkipReason);
        await platform.Cluster.LoadKafkaImageAsync(TestDependencies.Current.Kafka(version), None);
        await ProductImage.LoadAsync(platform.Cluster);
        await platform.Namespaces.CreateAsync(Namespace);
        var name = $"{quorum}-{version.Replace('.', '-')}";
        try
        {
            var startedAt = Stopwatch.GetTimestamp();
            if (useKubectl)
                (
                    await platform.Cluster.Kubectl.ApplyAsync(SmallManifests.All(name, version, quorum, Download), None)
                ).EnsureSuccess();
            else // This commit also deletes the cluster of the previous test.
                await platform.PushAsync(ManifestFile, SmallManifests.All(name, version, quorum, Download));
            await platform.WaitForConditionAsync($"kafkacluster/{name}", "True", TimeSpan.FromMinutes(4), Namespace);
            var ready = Stopwatch.GetElapsedTime(startedAt);
            await platform.WaitForConditionAsync($"kafkatopic/{name}", "True", TimeSpan.FromMinutes(4), Namespace);
            output.WriteLine(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{version} with {quorum}: ready {ready.TotalSeconds:0.0} s after it was "
                        + $"{(useKubectl ? "applied with kubectl" : "pushed")}, its topic after "
                        + $"{Stopwatch.GetElapsedTime(startedAt).TotalSeconds:0.0} s"
                )
            );
            await AssertStatusAsync(name, version, quorum);
            foreach (var condition in new[] { "PartitionsHealthy", "QuorumHealthy" })
                await platform.WaitForConditionAsync(
                    $"kafkacluster/{name}",
                    "True",
                    @namespace: Namespace,
                    type: condition
                );
            await AssertWorkerMetricsAsync(name, hasQuorum: quorum != "zookeeper");
            await AssertExportsGaugesAsync(
                $"{name}-brokers-0",
                [
                    "kafka_server_replicamanager_underreplicatedpartitions",
                    .. quorum == "zookeeper"
                        ? ["kafka_controller_activecontrollercount"]
                        : new[] { "kafka_server_metadata_last_applied_record_lag_ms" },
                ]
            );
            await AssertExportsGaugesAsync(
                $"{name}-{quorum}-0",
                quorum == "zookeeper"
                    ? ["zookeeper_quorumsize", "zookeeper_outstandingrequests", "zookeeper_nodecount"]
                    : ["kafka_server_raft_current_leader", "kafka_controller_activecontrollercount"]
            );
            await scenario(name);
            // A broker that starts before its quorum would exit and restart.
            Assert.Equal(0, await Pods.GetRestartCountAsync($"{name}-brokers-0"));
        }
        finally
        {
            if (useKubectl)
                (
                    await platform.Cluster.Kubectl.RunAsync(
                        None,
                        "delete",
                        "kafkacluster,kafkatopic",
                        name,
                        "--namespace",
                        Namespace,
                        "--wait=false"
                    )
                ).EnsureSuccess();
            else
                await platform.RemoveAsync(ManifestFile);
        }
    }

    private async Task AssertServesAsync(string name, string topic)
    {
        await new Kcat(
            new ClientConfig { BootstrapServers = $"{name}-bootstrap.{Namespace}.svc:9092" },
            topic,
            platform.Cluster
        ).AssertRoundTripAsync(RecordCount);
        output.WriteLine($"{RecordCount} records produced with acks=all and read back");
    }

    /// <summary>
    /// Asserts that the worker exports the cluster's health as metrics. The values come from its last health check,
    /// which may have run before the topic existed.
    /// </summary>
    private async Task AssertWorkerMetricsAsync(string name, bool hasQuorum)
    {
        await Eventually.TrueAsync(
            async () =>
                (await GetClusterSamplesAsync(name)).Any(sample =>
                    sample.Name == "gitopskafka_cluster_partitions"
                    && sample.Labels["state"] == "all"
                    && sample.Value is >= 3 and <= 100
                ),
            "the worker's metrics to include the topic's partitions"
        );
        var samples = await GetClusterSamplesAsync(name);

        Assert.Equal(
            1,
            samples
                .Single(sample =>
                    sample.Name == "gitopskafka_cluster_condition"
                    && sample.Labels["condition"] == "QuorumHealthy"
                    && sample.Labels["status"] == "True"
                )
                .Value
        );
        Assert.InRange(
            samples
                .Single(sample =>
                    sample.Name == "gitopskafka_cluster_disk_used_ratio" && sample.Labels["node"] == $"{name}-brokers-0"
                )
                .Value,
            0.001,
            1
        );
        Assert.Equal(
            hasQuorum,
            samples.Exists(sample =>
                sample.Name == "gitopskafka_cluster_voter_lag" && sample.Labels["node"] == $"{name}-controllers-0"
            )
        );
    }

    private async Task<List<PrometheusSample>> GetClusterSamplesAsync(string name) =>
        [
            .. (await platform.GetWorkerMetricsAsync()).Samples.Where(sample =>
                sample.Labels.GetValueOrDefault("cluster") == name && sample.Labels["namespace"] == Namespace
            ),
        ];

    /// <summary>
    /// Asserts that the pod serves these gauges, although its image does not contain the JMX exporter.
    /// </summary>
    private async Task AssertExportsGaugesAsync(string pod, string[] gauges)
    {
        Assert.DoesNotContain(
            "jmx_prometheus",
            await Pods.ExecAsync(pod, null, "ls", "/opt/kafka/libs"),
            StringComparison.Ordinal
        );
        var metrics = PrometheusText.Parse(
            await platform.Cluster.Kubectl.GetAsync(
                None,
                "get",
                "--raw",
                $"/api/v1/namespaces/{Namespace}/pods/{pod}:9404/proxy/metrics"
            ) + "\n"
        );

        output.WriteLine($"{pod} has {metrics.Families.Count} metrics in {metrics.Samples.Count()} samples");
        Assert.All(gauges, gauge =>
            Assert.Equal((gauge, "gauge"), (gauge, metrics.Families.GetValueOrDefault(gauge)?.Type))
        );
    }

    /// <summary>
    /// Returns the UIDs by name of the pods whose process has started, whether it is serving or electing a leader.
    /// Readiness is unsuitable here, because during an election it also depends on the other servers.
    /// </summary>
    private async Task<IReadOnlyDictionary<string, string>> GetStartedPodUidsAsync(string prefix) =>
        (await platform.Kubernetes.CoreV1.ListNamespacedPodAsync(Namespace))
            .Items.Where(pod =>
                pod.Name().StartsWith(prefix, StringComparison.Ordinal)
                && pod.Metadata.DeletionTimestamp is null
                && pod.Status.ContainerStatuses?.All(status => status.Started == true) == true
            )
            .ToDictionary(pod => pod.Name(), pod => pod.Uid(), StringComparer.Ordinal);

    /// <summary>
    /// Asserts the status of the cluster, including that its cluster id equals the id on the broker's volume.
    /// </summary>
    private async Task AssertStatusAsync(string name, string version, string quorum)
    {
        var metaProperties = await Pods.ExecAsync(
            $"{name}-brokers-0",
            null,
            "cat",
            "/var/lib/kafka/data-0/logs/meta.properties"
        );
        await Eventually.TrueAsync(
            async () => (await GetStatusAsync(name)).TryGetProperty("clusterId", out _),
            "the cluster id to appear in the status"
        );

        var status = await GetStatusAsync(name);
        Assert.Contains(
            $"cluster.id={status.GetProperty("clusterId").GetString()}",
            metaProperties.Split('\n', StringSplitOptions.TrimEntries)
        );
        Assert.Equal(version, status.GetProperty("version").GetString());
        Assert.Equal(
            quorum == "zookeeper",
            status.TryGetProperty("readyZookeeper", out var servers) && servers.GetInt32() == 3
        );
        Assert.Equal(quorum == "zookeeper" ? 0 : 1, status.GetProperty("readyControllers").GetInt32());
    }

    private async Task<JsonElement> GetStatusAsync(string name) =>
        (await platform.FindAsync($"kafkacluster/{name}", Namespace))!.Value.GetProperty("status");
}
