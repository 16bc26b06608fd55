using System.Diagnostics;
using System.Text.RegularExpressions;
using Confluent.Kafka;
using GitOpsKafka.Core.Rendering;
using k8s;

namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>Follows the guide that takes the cluster of the quick start into production.</summary>
[Collection(EmptyClusterCollection.Name)]
[Trait("Category", "Soak")]
public sealed class QuickStartGrowthTests(ITestOutputHelper output)
{
    private const string Namespace = "quick-start";

    private const string Bootstrap = $"shop-bootstrap.{Namespace}.svc";

    private const string Grown = """
          internalTls: false
          authorization: {type: none}
          listeners:
            - {name: plain, port: 9092, tls: false, authentication: {type: none} }
            - {name: tls, port: 9093, tls: true, authentication: {type: mtls}}
          config:
            auto.create.topics.enable: false
            default.replication.factor: 3
            min.insync.replicas: 2
            offsets.topic.num.partitions: 2
        """;

    private const string Production = """
          profile: production
          deletionProtection: true
          internalTls: true
          authorization: {type: simple}
          monitoring:
            canary: {enabled: true}
          listeners:
            - {name: tls, port: 9093, tls: true, authentication: {type: mtls}}
          config:
            auto.create.topics.enable: false
            default.replication.factor: 3
            min.insync.replicas: 2
            offsets.topic.num.partitions: 2
        """;

    private const string User = """
        ---
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaUser
        metadata: {name: checkout, namespace: quick-start}
        spec:
          clusterRef: {name: shop}
          authentication: {type: mtls}

        """;

    private const string Acls = """
          acls:
            - {resource: {type: topic, name: orders}, operations: [Read, Write, Describe]}
            - {resource: {type: group, name: checkout}, operations: [Read]}

        """;

    private static readonly TimeSpan StepTimeout = TimeSpan.FromMinutes(18);

    private static readonly CancellationToken None = CancellationToken.None;

    [SkippableFact]
    public async Task Cluster_of_the_previous_release_grows_into_production_and_survives_the_loss_of_each_machine()
    {
        var previous = await PreviousRelease.BuildAsync("71dfeb77");
        await EmptyCluster.RunAsync(output, async cluster =>
        {
            await using var eventBroker = await KafkaBroker.StartNewAsync(None, host: cluster.Nodes.Host);
            var quickStart = await InstallAsync(cluster, previous, eventBroker.BootstrapServers);
            var anonymous = new ClientConfig { BootstrapServers = $"{Bootstrap}:9092" };
            var plain = new Kcat(anonymous, "orders", cluster.Nodes);
            await plain.WaitForTopicAsync();
            List<string> written = [.. Enumerable.Range(0, 100).Select(number => $"first {number}")];
            await plain.WriteAsync(written);
            Assert.Equal(written.Count, (await plain.ReadAsGroupAsync("checkout")).Count);
            var identity = await DescribeIdentityAsync(cluster);
            await InstallOverlay.ApplyAsync(cluster, Checkout.Root, ProductImage.Tag, eventBroker.BootstrapServers);
            // The upgrade restarts the only broker, which interrupts its clients.
            await cluster.WaitUntilAsync(
                () => AreNodesUpgradedAsync(cluster),
                "the restart of the upgrade",
                StepTimeout
            );
            await cluster.WaitForReadyAsync("kafkacluster/shop", Namespace);
            cluster.LogStep("upgraded");

            List<string> later =
            [
                .. await plain.WriteWhileAsync(() => GrowAsync(cluster, Rewrite(quickStart, Grown) + User)),
            ];
            var secret = await cluster.Kubernetes.CoreV1.ReadNamespacedSecretAsync("checkout", Namespace);
            var secured = new Kcat(ClientConfigs.OfUser(secret, $"{Bootstrap}:9093"), "orders", cluster.Nodes);
            var production = Rewrite(quickStart, Production) + User + Acls;
            later.AddRange(await secured.WriteWhileAsync(() => SecureAsync(cluster, production)));
            for (var machine = 1; machine <= 3; machine++)
                later.AddRange(await WriteWithoutAsync(machine, cluster, secured));

            Assert.Equal(identity, await DescribeIdentityAsync(cluster));
            written.AddRange(later);
            Assert.Equal(written.Order(), (await secured.ReadAsync(written.Count)).Order());
            Assert.Equal(later.Order(), (await secured.ReadAsGroupAsync("checkout")).Order());
            Assert.True(await plain.IsRefusedAsync());
            var withoutCertificate = ClientConfigs.OfUser(secret, $"{Bootstrap}:9093");
            (withoutCertificate.SslCertificatePem, withoutCertificate.SslKeyPem) = (null, null);
            Assert.True(await new Kcat(withoutCertificate, "orders", cluster.Nodes).IsRefusedAsync());
            Assert.False(await secured.IsRefusedAsync());
            cluster.LogStep($"{written.Count} records and the positions of the group verified");
        });
    }

    private static async Task<bool> AreNodesUpgradedAsync(EmptyCluster cluster)
    {
        var pods = (await cluster.Kubernetes.CoreV1.ListNamespacedPodAsync(Namespace)).Items;
        return pods.Count(pod => pod.Metadata.Annotations?.ContainsKey(NodeAnnotations.Isolation) == true) == 2;
    }

    /// <returns>The manifests of that release's quick start.</returns>
    private static async Task<string> InstallAsync(EmptyCluster cluster, PreviousRelease previous, string events)
    {
        var guide = await ToolRun.RunAsync(
            "git",
            ["show", $"{previous.Commit}:docs/quick-start.md"],
            None,
            folder: Checkout.Root
        );
        var manifests = guide.EnsureSuccess().Output.Split("shop.yaml <<EOF\n")[1].Split("EOF\n")[0];
        await cluster.Nodes.LoadProductImageAsync(previous.Commit, previous.Programs, None);
        await cluster.KubectlAsync("create", "namespace", Namespace);
        await cluster.PushAsync("shop.yaml", manifests);
        await InstallOverlay.ApplyAsync(cluster, previous.Source, previous.Commit, events);
        await cluster.WaitForReadyAsync("kafkacluster/shop", Namespace);
        await cluster.WaitForReadyAsync("kafkatopic/orders", Namespace);
        cluster.LogStep($"{previous.Commit} installed, and its cluster ready");
        return manifests;
    }

    private static string Rewrite(string quickStart, string fields) =>
        Regex
            .Replace(quickStart, @"  config:\n(    .*\n)+", $"{fields}\n")
            .Replace("replicas: 1", "replicas: 3\n    resources: {requests: {cpu: 50m, memory: 384Mi}}")
            .Replace("replicationFactor: 1", "replicationFactor: 3");

    private static async Task GrowAsync(EmptyCluster cluster, string manifests)
    {
        await cluster.PushAsync("shop.yaml", manifests);
        await cluster.WaitForReadyAsync("kafkauser/checkout", Namespace, timeout: StepTimeout);
        await cluster.WaitUntilAsync(
            async () =>
                (await cluster.FindAsync("kafkatopic/orders", Namespace))!["status"]!["replicationFactor"]?.ToString()
                == "3",
            "three replicas",
            StepTimeout
        );
        await cluster.WaitForReadyAsync("kafkacluster/shop", Namespace, timeout: StepTimeout);
        cluster.LogStep("three controllers, three brokers and three replicas");
    }

    private static async Task SecureAsync(EmptyCluster cluster, string manifests)
    {
        await cluster.PushAsync("shop.yaml", manifests);
        await cluster.WaitUntilAsync(IsConvertingAsync, "the conversion to start");
        await cluster.WaitUntilAsync(async () => !await IsConvertingAsync(), "the conversion to end", StepTimeout);
        await cluster.WaitForReadyAsync("kafkacluster/shop", Namespace);
        cluster.LogStep("secured");

        async Task<bool> IsConvertingAsync() =>
            (await cluster.FindAsync("kafkacluster/shop", Namespace))!["status"]!["security"] is not null;
    }

    /// <returns>The records that were acknowledged while the machine was powered off.</returns>
    private static async Task<List<string>> WriteWithoutAsync(int machine, EmptyCluster cluster, Kcat client)
    {
        cluster.AllowsFailedPods = true;
        await WaitForFullHealthAsync(cluster, client);
        List<string> records = [.. Enumerable.Range(0, 100).Select(number => $"without {machine}: {number}")];
        await cluster.Nodes.PowerOffNodeAsync(machine, None);
        var started = Stopwatch.GetTimestamp();
        await client.WriteAsync(records);
        cluster.LogStep(
            $"records acknowledged {Stopwatch.GetElapsedTime(started)} after the loss of machine {machine}"
        );
        await cluster.Nodes.PowerOnNodeAsync(machine, None);
        await WaitForFullHealthAsync(cluster, client);
        return records;
    }

    private static async Task WaitForFullHealthAsync(EmptyCluster cluster, Kcat client)
    {
        await cluster.WaitUntilAsync(() => client.IsInSyncAsync(replicas: 3), "all replicas to be in sync");
        await cluster.WaitUntilAsync(
            async () =>
                (await cluster.PodsIn(Namespace).ListReadyAsync()).Count(pod =>
                    pod.Split('-') is ["shop", "brokers" or "controllers", _]
                ) == 6,
            "all nodes to be ready"
        );
    }

    private static async Task<string> DescribeIdentityAsync(EmptyCluster cluster) =>
        (
            await cluster
                .PodsIn(Namespace)
                .RunAdminToolAsync("shop-brokers-0", "kafka-metadata-quorum.sh", "describe", "--status")
        )
            .Split('\n')
            .Single(line => line.StartsWith("ClusterId:", StringComparison.Ordinal));
}
