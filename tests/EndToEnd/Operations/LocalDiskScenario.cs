using System.Diagnostics;
using Confluent.Kafka;
using Confluent.Kafka.Admin;
using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd.Operations;

/// <summary>
/// The secured <c>express</c> cluster on <see cref="LocalVolumes"/>, under load. It is observed with librdkafka, with
/// Kafka's tools and on the file system.
/// </summary>
internal sealed class LocalDiskScenario(
    RealPlatform platform,
    ExpressCluster express,
    IAdminClient admin,
    ITestOutputHelper output
)
{
    public const string Volume = "{id: 0, size: 1Gi}";
    private const string Newest = "4.3.1";

    /// <summary>Test nodes use only the first JIT tier, in which AES is six times slower than ChaCha20.</summary>
    private const string FastCipher = "ssl.cipher.suites: TLS_CHACHA20_POLY1305_SHA256";

    /// <summary>The Kafka version in the next commit.</summary>
    public string Version { get; set; } = Newest;

    public ExpressCluster Express => express;

    public IAdminClient Admin => admin;

    /// <param name="spec">The lines to add to the spec.</param>
    /// <param name="volume">The volume of every node.</param>
    public static async Task RunAsync(
        RealPlatform platform,
        ITestOutputHelper output,
        string spec,
        Func<LocalDiskScenario, Task> scenario,
        string volume = "{id: 0, size: 1Gi, class: local}",
        string version = Newest
    )
    {
        Skip.If(platform.SkipReason is not null, platform.SkipReason);
        Skip.IfNot(platform.Cluster.IsLocal, "This test needs the local disks of the harness's own cluster.");
        await using var volumes = await LocalVolumes.StartAsync(platform.Cluster, default);
        await using var express = new ExpressCluster(platform, $"{spec}\n  {ExpressCluster.ConfigStart}")
        {
            IsProduction = true,
        };
        express.Edit = manifests =>
            manifests.Replace(Volume, volume).Replace("min.insync.replicas:", $"{FastCipher}, min.insync.replicas:");
        await platform.RunWithDiagnosticsAsync(output, async () =>
        {
            await express.StartAsync(version, Newest);
            using var admin = new AdminClientBuilder(express.Client).SetLogHandler((_, _) => { }).Build();
            await scenario(new LocalDiskScenario(platform, express, admin, output) { Version = version });
            var report = await express.Load.StopAsync();
            output.WriteLine($"{report}");
            report.AssertRecordsIntact();
            await express.Load.AssertStillStoredAsync(new Kcat(express.Client, "parcels"));
        });
    }

    /// <summary>Replaces a text in all pools of brokers, but not in the controllers.</summary>
    public static string ReplaceForBrokers(string manifests, string before, string after)
    {
        var brokers = manifests.IndexOf("  brokers:", StringComparison.Ordinal);
        return manifests[..brokers] + manifests[brokers..].Replace(before, after);
    }

    /// <summary>Adds a fourth broker.</summary>
    public static string ScaleOut(string manifests) =>
        manifests.Replace("  brokers:\n    replicas: 2", "  brokers:\n    replicas: 3");

    /// <summary>Edits the manifests of the last commit, and pushes them.</summary>
    public async Task PushAsync(Func<string, string> edit)
    {
        var before = express.Edit;
        express.Edit = manifests => edit(before(manifests));
        await express.PushAsync(Version);
        var head = await platform.GetHeadAsync();
        await Eventually.TrueAsync(
            async () => (await DescribeAsync()).Contains(head, StringComparison.Ordinal),
            "the commit to be applied"
        );
    }

    /// <summary>Waits until the cluster is ready, and Kafka reports every replica in sync.</summary>
    public Task<TimeSpan> WaitUntilReadyAsync(string description) => MeasureAsync(description, async () =>
        {
            await platform.WaitForConditionAsync(
                ExpressCluster.Resource,
                "True",
                TimeSpan.FromMinutes(10),
                ExpressCluster.Namespace
            );
            return Topics()
                .SelectMany(topic => topic.Partitions)
                .All(partition => partition.InSyncReplicas.Length == partition.Replicas.Length);
        });

    public Task WaitForStatusAsync(string text) =>
        MeasureAsync($"the status to say \"{text}\"", async () =>
            (await DescribeAsync()).Contains(text, StringComparison.Ordinal)
        );

    public async Task<TimeSpan> MeasureAsync(string description, Func<Task<bool>> condition)
    {
        var started = Stopwatch.GetTimestamp();
        await Eventually.TrueAsync(condition, description, TimeSpan.FromMinutes(6));
        var elapsed = Stopwatch.GetElapsedTime(started);
        output.WriteLine(
            string.Create(CultureInfo.InvariantCulture, $"Waited {elapsed.TotalSeconds:0} s for {description}")
        );
        return elapsed;
    }

    public List<TopicMetadata> Topics() => admin.GetMetadata(TimeSpan.FromSeconds(60)).Topics;

    public Task CreateTopicAsync(string name, int partitions, short replicas) =>
        admin.CreateTopicsAsync([
            new TopicSpecification
            {
                Name = name,
                NumPartitions = partitions,
                ReplicationFactor = replicas,
                Configs = new() { ["min.insync.replicas"] = replicas == 3 ? "2" : "1" },
            },
        ]);

    /// <summary>Returns the PVCs that are not being deleted.</summary>
    public async Task<List<V1PersistentVolumeClaim>> ListPvcsAsync() =>
        [
            .. (
                await platform.Kubernetes.CoreV1.ListNamespacedPersistentVolumeClaimAsync(ExpressCluster.Namespace)
            ).Items.Where(pvc => pvc.Metadata.DeletionTimestamp is null),
        ];

    public Task<string> KubectlAsync(params string[] arguments) =>
        platform.Cluster.Kubectl.GetAsync(default, ["--namespace", ExpressCluster.Namespace, .. arguments]);

    private async Task<string> DescribeAsync() =>
        $"{(await platform.FindAsync(ExpressCluster.Resource, ExpressCluster.Namespace))?.GetProperty("status")}";
}
