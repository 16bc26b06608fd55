using GitOpsKafka.Tests.Support.Scenarios;
using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>
/// Installs 0.2.0 as its README does, with that README's manifests and an open cluster, and upgrades it with the steps
/// of <c>CHANGELOG.md</c> and <c>docs/install.md</c>. Not thread-safe.
/// </summary>
internal sealed class ChangelogSteps(EmptyCluster cluster, PreviousRelease previous)
{
    /// <summary>The README's cluster has six nodes, the open cluster three, and the event cluster one.</summary>
    public const int Nodes = 10;

    private const string Namespace = "streaming";

    private const string OpenFile = "clicks.yaml";

    /// <summary>It omits every choice, so its nodes have no volumes and its topic has one replica.</summary>
    private const string OpenManifests = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaCluster
        metadata: {name: clicks, namespace: streaming}
        spec:
          version: 4.3.1
          brokers:
            replicas: 3
            jvm: {heap: 256Mi}
        ---
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata: {name: clicks.v1, namespace: streaming}
        spec: {clusterRef: {name: clicks}, partitions: 3}

        """;

    private const string RequiredChoices = """
          internalTls: false
          authorization: {type: none}
          listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none}}]
          brokers:
            storage: {ephemeral: true}
        """;

    private static readonly string[] Resources =
    [
        "kafkacluster/orders",
        "kafkacluster/clicks",
        "kafkatopic/orders.v1",
        "kafkatopic/clicks.v1",
        "kafkauser/checkout",
    ];

    private static readonly TimeSpan StepTimeout = TimeSpan.FromMinutes(12);

    private string _open = OpenManifests;

    public async Task InstallAsync()
    {
        var readme = await File.ReadAllTextAsync(Path.Combine(previous.Source, "README.md"));
        await cluster.Nodes.LoadProductImageAsync("0.2.0", previous.Programs, CancellationToken.None);
        await cluster.KubectlAsync("create", "namespace", Namespace);
        await cluster.PushAsync("orders.yaml", readme.Split("```yaml\n")[1].Split("```")[0]);
        await cluster.PushAsync(OpenFile, _open);
        await cluster.Helm.InstallAsync(
            previous,
            $"source.url={cluster.Repository.GitUrl}",
            "source.interval=5s",
            "events.cluster.replicas=1,events.cluster.heap=256Mi",
            "reconciler.replicas=1,worker.replicas=1,webhook.replicas=1"
        );
        await WaitForResourcesAsync();
        cluster.LogStep("0.2.0 installed, and its clusters ready");
    }

    public async Task UpgradeAsync()
    {
        var oldPods = (await ListNodesAsync()).Select(pod => pod.Uid()).ToHashSet(StringComparer.Ordinal);
        var findings = await RunCliAsync(1, "validate", cluster.WorkingCopy.Folder);
        Assert.Contains("KC-190", findings, StringComparison.Ordinal);
        var plan = await RunCliAsync(1, "plan", cluster.WorkingCopy.Folder);
        Assert.Contains("KafkaCluster/streaming/orders", plan, StringComparison.Ordinal);

        await RunCliAsync(0, "suspend", "source/platform", "-n", HelmRelease.Namespace);
        await EditOpenClusterAsync("  brokers:", "  config: {auto.create.topics.enable: true}\n  brokers:");
        await cluster.Helm.UpgradeReleaseAsync();
        cluster.LogStep("upgraded");
        await RunCliAsync(0, "resume", "source/platform", "-n", HelmRelease.Namespace);

        await cluster.WaitUntilAsync(
            async () =>
                $"{await cluster.FindAsync("kafkacluster/clicks", Namespace)}".Contains(
                    "raise the replication factor",
                    StringComparison.Ordinal
                ),
            "the restart to wait for the topic with one replica",
            StepTimeout
        );
        cluster.LogStep($"{await cluster.FindReadyConditionAsync("kafkacluster/clicks", Namespace)}");
        await EditOpenClusterAsync("partitions: 3", "partitions: 3, replicationFactor: 3");
        await cluster.WaitUntilAsync(
            async () =>
                (await ListNodesAsync()).Count(pod => NamespacePods.IsReady(pod) && !oldPods.Contains(pod.Uid()))
                == Nodes,
            "the rolling restarts of the upgrade",
            StepTimeout
        );
        await WaitForResourcesAsync();
        cluster.LogStep("all nodes restarted");

        await EditOpenClusterAsync("  brokers:", RequiredChoices);
        await cluster.PushAsync("refunds.yaml", OrdersManifests.Topic("refunds.v1"));
        await RunCliAsync(0, "validate", cluster.WorkingCopy.Folder);
        await RunCliAsync(0, "reconcile", "--wait", "--timeout=10m");
        await RunCliAsync(0, "plan", cluster.WorkingCopy.Folder);
        await RunCliAsync(0, "check");
    }

    private async Task<IList<V1Pod>> ListNodesAsync() =>
        (await cluster.Kubernetes.CoreV1.ListPodForAllNamespacesAsync(labelSelector: MetadataKeys.Cluster)).Items;

    private async Task WaitForResourcesAsync()
    {
        foreach (var resource in Resources)
            await cluster.WaitForReadyAsync(resource, Namespace, timeout: StepTimeout);
    }

    private Task<string> EditOpenClusterAsync(string before, string after)
    {
        _open = _open.Replace(before, after, StringComparison.Ordinal);
        return cluster.PushAsync(OpenFile, _open);
    }

    private async Task<string> RunCliAsync(int exitCode, params string[] arguments)
    {
        var run = await cluster.RunCliAsync(arguments);
        cluster.LogStep($"{string.Join(' ', arguments)}\n{run.Output}{run.Error}");
        Assert.Equal(exitCode, run.ExitCode);
        return run.Output + run.Error;
    }
}
