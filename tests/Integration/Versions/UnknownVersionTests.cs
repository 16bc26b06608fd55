using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Rules.KafkaSettings;
using GitOpsKafka.Tests.Integration.Crashes;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Integration.Versions;

/// <summary>
/// Upgrades three real brokers to a release without a catalog. The reconciler and the worker run with the catalog of
/// Kafka 4.3 hidden, so they know neither its metadata level nor the level's name.
/// </summary>
public sealed class UnknownVersionTests(CrashServers servers, ITestOutputHelper output)
    : IClassFixture<CrashServers>,
        IDisposable
{
    private const string Namespace = "default";

    private static readonly ResourceKey Orders = ResourceKey.Of(KafkaCluster.KindName, Namespace, "orders");

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(6);

    private readonly TempFolder _folder = new("unknown-version");

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Upgrade_to_a_release_without_a_catalog_is_finalized_and_then_cannot_be_reverted()
    {
        var skipReason = servers.SkipReason
            ?? TestDependencies.Current.KafkaVersionSkipReason("4.2.1")
            ?? TestDependencies.Current.KafkaVersionSkipReason("4.3.1");
        Skip.If(skipReason is not null, skipReason);
        var cluster = new KafkaCluster
        {
            Metadata = new ResourceMetadata { Name = Orders.Name, Namespace = Namespace },
        };
        await using var brokers = await KafkaBrokers.FormatForPodsAsync(
            3,
            TestDependencies.Current.Kafka("4.2.1"),
            ClusterRenderer.ClusterId(cluster, "")!,
            default
        );
        var options = new KubernetesApiOptions { Kubeconfig = servers.Plane.KubeconfigPath };
        using var api = new KubernetesHttpApi(Options.Create(options), TimeProvider.System, new Random());
        var repository = await servers.Git.CreateRepositoryAsync("platform", default);
        var workingCopy = await repository.CloneAsync(default);
        await PushAsync(workingCopy, "4.2.1");
        await using var worker = CreateProcess("worker", brokers);
        await using var reconciler = CreateProcess(
            "reconciler",
            brokers,
            "--repository",
            repository.HttpsUrl,
            "--ca-file",
            servers.Git.CaFile,
            "--poll-interval",
            "00:00:01",
            "--cache-directory",
            _folder.CreateFolder("git-cache")
        );
        using var stop = new CancellationTokenSource();
        var kubelet = new BrokerPods(api, servers.Pods, Orders).RunAsync(brokers, stop.Token);
        try
        {
            await Task.WhenAll(worker.StartAsync(default), reconciler.StartWithoutReadinessAsync(default));
            await UpgradeAsync(api, workingCopy, brokers);
        }
        finally
        {
            output.WriteLine($"{reconciler.Log}\n{worker.Log}");
            await stop.CancelAsync();
            await kubelet;
        }
    }

    public void Dispose() => _folder.Dispose();

    private async Task UpgradeAsync(KubernetesHttpApi api, WorkingCopy workingCopy, KafkaBrokers brokers)
    {
        await WaitForReadyAsync(api, "4.2-IV1");
        using var admin = new KafkaAdmin(brokers.BootstrapServers, TimeSpan.FromSeconds(15));

        var commit = await PushAsync(workingCopy, "4.3.1");
        var status = await WaitForReadyAsync(api, "30");

        var observed = await WaitForEventAsync<PlatformEvent.RevisionObserved>(revision =>
            revision.Commit.Sha == commit
        );
        Assert.Contains(observed.Warnings, warning => warning.Contains("Kafka 4.3 is newer", StringComparison.Ordinal));
        Assert.Equal(30, (await admin.DescribeFeaturesAsync(default)).Finalized[MetadataVersions.Feature]);
        Assert.Equal(["4.3.1", "4.3.1", "4.3.1"], status.Nodes.Select(node => node.Version));
        var release = Assert.Single(status.Releases!);
        Assert.Equal(("apache/kafka:4.3.1", "30"), (release.Image, release.MaxMetadataVersion));

        await PushAsync(workingCopy, "4.2.1");

        var blocked = await WaitForEventAsync<PlatformEvent.ChangeBlocked>(change => change.Resource == Orders);
        Assert.Equal("MetadataTooNew", blocked.Reason.Code);
        Assert.All(brokers.Nodes, broker => Assert.Equal("4.3.1", $"{broker.Distribution.Version}"));
        Assert.All(brokers.Nodes, broker => Assert.True(broker.IsRunning));
    }

    /// <summary>
    /// Pushes the cluster with the given version. Its configuration equals the one that the harness starts the brokers
    /// with, so that the worker has no configuration to change.
    /// </summary>
    private static Task<string> PushAsync(WorkingCopy workingCopy, string version)
    {
        var manifest = $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaCluster
            metadata: {name: orders, namespace: {{Namespace}}}
            spec:
              version: {{version}}
              internalTls: false
              authorization: {type: none}
              listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none} }]
              brokers: {replicas: 3, storage: {ephemeral: true} }
              config:
                default.replication.factor: 3
                min.insync.replicas: 2
                num.io.threads: 4
                num.network.threads: 2
                log.cleaner.dedupe.buffer.size: 4194304
            """;
        return workingCopy.CommitAndPushAsync(
            new Dictionary<string, string?> { ["orders.yaml"] = manifest },
            $"Run Kafka {version}",
            default
        );
    }

    private static Task<KafkaClusterStatus> WaitForReadyAsync(KubernetesHttpApi api, string metadataVersion) =>
        Eventually.GetAsync(
            async () =>
            {
                var live = await api.GetAsync(ResourceKinds.ObjectOf(Orders), default);
                var status =
                    live?.IsConditionTrue("Ready") == true ? ResourceJson.Read<KafkaCluster>(live.Json).Status : null;
                return status?.MetadataVersion == metadataVersion ? status : null;
            },
            $"the cluster to be ready with metadata version {metadataVersion}",
            Timeout
        );

    private Task<T> WaitForEventAsync<T>(Func<T, bool> matches)
        where T : PlatformEvent =>
        Eventually.GetAsync(
            async () =>
                (await new TestAuditLog(servers.Kafka.BootstrapServers).ReadEventsAsync())
                    .Select(envelope => envelope.Data)
                    .OfType<T>()
                    .FirstOrDefault(matches),
            $"a {typeof(T).Name} event"
        );

    /// <summary>Returns a product process whose runtime configuration hides all catalogs after 4.2.</summary>
    private ProductProcess CreateProcess(string program, KafkaBrokers brokers, params string[] arguments)
    {
        var config = JsonNode.Parse(
            File.ReadAllText(Path.ChangeExtension(Checkout.GetProgramPath(program), "runtimeconfig.json"))
        )!;
        config["runtimeOptions"]!["configProperties"]![KafkaVersions.NewestCatalogProperty] = "4.2";
        var file = _folder.File($"{program}.runtimeconfig.json");
        File.WriteAllText(file, config.ToJsonString());
        string[] commonArguments =
        [
            "--kubeconfig",
            servers.Plane.KubeconfigPath,
            "--bootstrap-servers",
            servers.Kafka.BootstrapServers,
            $"--Kafka:Bootstrap:{Orders}",
            brokers.BootstrapServers,
            "--spool-directory",
            _folder.CreateFolder($"{program}-spool"),
        ];
        return new ProductProcess(program, _folder.Path, [.. commonArguments, .. arguments])
        {
            HostOptions = ["--runtimeconfig", file],
        };
    }
}
