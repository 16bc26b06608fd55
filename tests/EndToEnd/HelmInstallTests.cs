using System.Diagnostics;
using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>Tests the Helm chart with its default values, on a cluster that has no Kafka.</summary>
[Collection(EmptyClusterCollection.Name)]
[Trait("Category", "Soak")]
public sealed class HelmInstallTests(ITestOutputHelper output)
{
    private const string Namespace = "streaming";

    private const string Source = "gitsource/platform";

    private const string Manifests = $$"""
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaCluster
        metadata: {name: shop, namespace: {{Namespace}} }
        spec:
          version: {{EmptyCluster.KafkaVersion}}
          internalTls: false
          authorization: {type: none}
          listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none} }]
          brokers:
            replicas: 1
            storage: {volumes: [{id: 0, size: 1Gi}]}
            resources: {requests: {cpu: 50m, memory: 384Mi} }
            jvm: {heap: 256Mi}
          config: {offsets.topic.replication.factor: 1}
        ---
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata: {name: orders, namespace: {{Namespace}} }
        spec: {clusterRef: {name: shop}, partitions: 3, replicationFactor: 1}

        """;

    private static readonly TimeSpan FirstTopicDeadline = TimeSpan.FromMinutes(5);

    /// <summary>The steps share one test, because each needs the cluster that the previous one leaves.</summary>
    [SkippableFact]
    public Task Chart_installs_with_only_a_url_and_an_image_and_uninstalls_without_stopping_Kafka() =>
        EmptyCluster.RunAsync(output, async cluster =>
        {
            await cluster.KubectlAsync("create", "namespace", Namespace);
            await cluster.PushAsync("shop.yaml", Manifests);

            var started = Stopwatch.GetTimestamp();
            await InstallWithWrongUrlAsync(cluster);
            var installedPods = await cluster.PodsIn(HelmRelease.Namespace).GetUidsAsync();
            await cluster.Helm.UpgradeAsync($"source.url={cluster.Repository.GitUrl}");
            await cluster.WaitForReadyAsync(Source, HelmRelease.Namespace);
            cluster.LogStep("URL corrected, and the GitSource is ready");
            await cluster.WaitForReadyAsync("kafkatopic/orders", Namespace);
            var elapsed = Stopwatch.GetElapsedTime(started);
            cluster.LogStep(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"topic ready {elapsed.TotalSeconds:0} s after helm install"
                )
            );

            Assert.Empty(await cluster.PodsIn(HelmRelease.Namespace).ListRecreatedAsync(installedPods));
            await AssertAuditLogIsCompleteAsync(cluster);
            var changes = (await cluster.RunCliAsync("audit", "list")).EnsureSuccess().Output;
            output.WriteLine(changes);
            // Helm deletes the roles while the pods still terminate, so this holds only until the uninstall.
            Assert.DoesNotContain(cluster.Nodes.AuditLog.Read(), entry => entry.Code == 403);
            await AssertUninstallKeepsKafkaRunningAsync(cluster);
            // The events of the first change had to wait in the spools.
            Assert.Matches(
                $"KafkaCluster/{HelmRelease.Namespace}/gitopskafka-events +create .* configured defaults +applied",
                changes
            );
            Assert.Matches($"KafkaCluster/{Namespace}/shop +create .* applied", changes);
            Assert.InRange(elapsed, TimeSpan.Zero, FirstTopicDeadline);
        });

    private static async Task InstallWithWrongUrlAsync(EmptyCluster cluster)
    {
        var wrongUrl = cluster.Repository.GitUrl.Replace("platform.git", "platfrom.git", StringComparison.Ordinal);

        await cluster.Helm.InstallAsync($"source.url={wrongUrl}");
        cluster.LogStep("chart installed");
        await cluster.WaitForReadyAsync(Source, HelmRelease.Namespace, "False");

        var condition = (await cluster.FindReadyConditionAsync(Source, HelmRelease.Namespace))!;
        cluster.LogStep($"the GitSource reports {condition["reason"]}: {condition["message"]}");
        Assert.Equal("RepositoryNotFound", (string?)condition["reason"]);
        Assert.Contains(wrongUrl, condition["message"]!.ToString(), StringComparison.Ordinal);
    }

    private static async Task AssertAuditLogIsCompleteAsync(EmptyCluster cluster)
    {
        var run = await cluster.RunCliAsync("audit", "verify", "--output=json");

        var report = JsonNode.Parse(run.EnsureSuccess().Output)!;
        var chains = report["chains"]!.AsArray();
        Assert.True((bool)report["isIntact"]!);
        Assert.Empty(report["findings"]!.AsArray());
        Assert.Contains(chains, chain =>
            chain!["producer"]!.ToString().Contains("reconciler", StringComparison.Ordinal)
        );
        Assert.Contains(chains, chain => chain!["producer"]!.ToString().Contains("worker", StringComparison.Ordinal));
        Assert.All(chains, chain => Assert.Equal(1, (long)chain!["first"]!));
        cluster.LogStep($"audit log verified: {report["records"]} records from {chains.Count} producers");
    }

    private static async Task AssertUninstallKeepsKafkaRunningAsync(EmptyCluster cluster)
    {
        await cluster.WaitUntilAsync(
            async () => (await ListPodsAsync(cluster, "gitopskafka.io/cluster")).All(NamespacePods.IsReady),
            "all Kafka pods to be ready"
        );
        var before = await DescribeKafkaPodsAsync(cluster);

        await cluster.Helm.UninstallAsync();
        // Only the garbage collector deletes the GitSource and the pods, so this also waits for the garbage collector.
        await cluster.WaitUntilAsync(
            async () =>
                await cluster.FindAsync(Source, HelmRelease.Namespace) is null
                && (await ListPodsAsync(cluster, "app.kubernetes.io/name=gitopskafka")).Count == 0,
            "the GitSource and the pods of GitOpsKafka to be deleted"
        );

        Assert.Equal(before, await DescribeKafkaPodsAsync(cluster));
        var kafkaClusters = await cluster.KubectlAsync(
            "get",
            "kafkaclusters.gitopskafka.io",
            "--all-namespaces",
            "--output=jsonpath={range .items[*]}{.metadata.namespace}{.metadata.deletionTimestamp}"
                + "{.metadata.finalizers} {end}"
        );
        Assert.Equal($"{HelmRelease.Namespace} {Namespace}", kafkaClusters);
        var topics = await cluster
            .PodsIn(Namespace)
            .RunKafkaToolAsync(
                "shop-brokers-0",
                null,
                "kafka-topics.sh",
                "--bootstrap-server=shop-bootstrap:9092",
                "--list"
            );
        Assert.Contains("orders", topics.Split('\n'));
        cluster.LogStep($"chart uninstalled, and all {before.Count} Kafka pods still run");
    }

    private static async Task<List<string>> DescribeKafkaPodsAsync(EmptyCluster cluster) =>
        [
            .. from pod in await ListPodsAsync(cluster, "gitopskafka.io/cluster")
            let restarts = pod.Status.ContainerStatuses.Sum(container => container.RestartCount)
            select $"{pod.Name()} {pod.Uid()} ready={NamespacePods.IsReady(pod)} restarts={restarts}",
        ];

    private static async Task<IList<V1Pod>> ListPodsAsync(EmptyCluster cluster, string selector) =>
        (await cluster.Kubernetes.CoreV1.ListPodForAllNamespacesAsync(labelSelector: selector)).Items;
}
