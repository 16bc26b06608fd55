using System.Diagnostics;
using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>
/// Powers off a node of a default Helm installation. GitOpsKafka runs on nodes 1 and 2, the managed cluster on node 3,
/// and the event topic outside Kubernetes. No Git webhook is sent.
/// </summary>
[Collection(EmptyClusterCollection.Name)]
[Trait("Category", "Soak")]
public sealed class HighAvailabilityTests(ITestOutputHelper output)
{
    private const string Namespace = "streaming";

    private const string Cluster = $$$"""
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaCluster
        metadata: {name: orders, namespace: {{{Namespace}}}}
        spec:
          version: {{{EmptyCluster.KafkaVersion}}}
          internalTls: false
          authorization: {type: none}
          listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none} }]
          controllers:
            replicas: 1
            storage: {volumes: [{id: 0, size: 1Gi}]}
            resources: {requests: {cpu: 50m, memory: 128Mi}}
            jvm: {heap: 256Mi}
          brokers:
            replicas: 1
            storage: {volumes: [{id: 0, size: 1Gi}]}
            resources: {requests: {cpu: 50m, memory: 384Mi}}
            jvm: {heap: 256Mi}
          config: {offsets.topic.replication.factor: 1}

        """;

    private static readonly CancellationToken None = CancellationToken.None;

    /// <summary>Enough topics that each worker owns some of them.</summary>
    private static readonly string[] Topics = [.. Enumerable.Range(1, 12).Select(number => $"orders-{number}")];

    [SkippableFact]
    public Task Commit_is_applied_once_within_a_minute_after_the_node_of_the_leader_and_a_worker_fails() =>
        EmptyCluster.RunAsync(output, async cluster =>
        {
            await using var events = await KafkaBroker.StartNewAsync(None, host: cluster.Nodes.Host);
            await InstallAsync(cluster, events);
            var before = await ReadLeaseAsync(cluster);
            var pods = await cluster.Kubernetes.CoreV1.ListNamespacedPodAsync(HelmRelease.Namespace);
            var node = pods.Items.Single(pod => pod.Name() == before.HolderIdentity).Spec.NodeName;
            var lostPods = pods.Items.Where(pod => pod.Spec.NodeName == node).Select(pod => pod.Name()).ToList();
            Assert.Single(lostPods, name => name.StartsWith("gitopskafka-worker-", StringComparison.Ordinal));
            Assert.Single(lostPods, name => name.StartsWith("gitopskafka-reconciler-", StringComparison.Ordinal));
            var nodeNumber = int.Parse(node["node".Length..], CultureInfo.InvariantCulture);

            var started = Stopwatch.GetTimestamp();
            await cluster.Nodes.PowerOffNodeAsync(nodeNumber, None);
            var commit = await cluster.PushAsync("topics.yaml", TopicManifests(partitions: 2));
            cluster.LogStep($"{node} powered off with {string.Join(", ", lostPods)}, and a commit pushed");
            await cluster.WaitUntilAsync(
                async () => (await ReadLeaseAsync(cluster)).HolderIdentity != before.HolderIdentity,
                "the standby to take over"
            );
            cluster.LogStep("the standby leads");
            await WaitForTopicsAsync(cluster, partitions: 2);
            var elapsed = Stopwatch.GetElapsedTime(started);
            cluster.LogStep($"commit applied {elapsed.TotalSeconds:0.0} s after the power-off");

            await cluster.Nodes.PowerOnNodeAsync(nodeNumber, None);
            await WaitForReplicasAsync(cluster);
            await cluster.PushAsync("topics.yaml", TopicManifests(partitions: 3));
            await WaitForTopicsAsync(cluster, partitions: 3);
            cluster.LogStep("node returned, and a further commit applied");

            await AssertAppliedOnceAsync(cluster, events, commit, before.LeaseTransitions!.Value + 1);
            Assert.InRange(elapsed, TimeSpan.Zero, TimeSpan.FromSeconds(60));
        });

    private static async Task InstallAsync(EmptyCluster cluster, KafkaBroker events)
    {
        await cluster.KubectlAsync("create", "namespace", Namespace);
        await cluster.KubectlAsync("cordon", "node3");
        await cluster.Helm.InstallAsync(
            $"source.url={cluster.Repository.GitUrl}",
            "source.interval=10s",
            $"events.bootstrapServers={events.BootstrapServers}"
        );
        await WaitForReplicasAsync(cluster);
        cluster.LogStep("installed");

        await cluster.KubectlAsync("uncordon", "node3");
        await cluster.KubectlAsync("cordon", "node1", "node2");
        await cluster.PushAsync("cluster.yaml", Cluster);
        await cluster.PushAsync("topics.yaml", TopicManifests(partitions: 1));
        await cluster.WaitForReadyAsync("kafkacluster/orders", Namespace);
        await WaitForTopicsAsync(cluster, partitions: 1);
        await cluster.KubectlAsync("uncordon", "node1", "node2");
        cluster.LogStep("cluster and topics ready");
    }

    /// <summary>Checks the audit log, which by now includes whatever the spools of the failed node contained.</summary>
    private static async Task AssertAppliedOnceAsync(
        EmptyCluster cluster,
        KafkaBroker events,
        string commit,
        long epoch
    )
    {
        var verified = await cluster.RunCliAsync("audit", "verify", "--bootstrap-servers", events.BootstrapServers);
        Assert.Contains("consistent, but NOT anchored", verified.Error, StringComparison.Ordinal);
        var log = await ReadEventsAsync(cluster, events);

        var requests = log.OfType<PlatformEvent.ChangeRequested>()
            .Where(request => request.Cause.Commit.Sha == commit && Topics.Contains(request.Resource.Name))
            .ToList();
        Assert.Equal(Topics.Order(), requests.Select(request => request.Resource.Name).Distinct().Order());
        Assert.All(requests, request => Assert.Equal(epoch, request.Leader?.Epoch));
        var applied = log.OfType<PlatformEvent.ChangeApplied>().Where(change => !change.Effects.IsEmpty).ToList();
        Assert.All(requests, request => Assert.Single(applied, change => change.ChangeId == request.ChangeId));
        Assert.Distinct(applied.Select(change => change.ChangeId));
        Assert.DoesNotContain(log, data => data is PlatformEvent.DriftDetected);
    }

    private static async Task<List<PlatformEvent>> ReadEventsAsync(EmptyCluster cluster, KafkaBroker events)
    {
        var export = await cluster.RunCliAsync("audit", "export", "--bootstrap-servers", events.BootstrapServers);
        var log = new List<PlatformEvent>();
        foreach (var line in export.EnsureSuccess().Output.Split('\n', StringSplitOptions.RemoveEmptyEntries))
        {
            var bytes = JsonElement.Parse(line).GetProperty("value").GetBytesFromBase64();
            log.Add(Assert.IsType<DecodedEvent.Known>(EventCodec.Decode(bytes)).Envelope.Data);
        }

        return log;
    }

    private static async Task<V1LeaseSpec> ReadLeaseAsync(EmptyCluster cluster)
    {
        var leases = cluster.Kubernetes.CoordinationV1;
        return (await leases.ReadNamespacedLeaseAsync("gitopskafka-reconciler", HelmRelease.Namespace)).Spec;
    }

    private static Task WaitForReplicasAsync(EmptyCluster cluster) =>
        cluster.WaitUntilAsync(
            async () =>
            {
                var sets = await cluster.Kubernetes.AppsV1.ListNamespacedStatefulSetAsync(HelmRelease.Namespace);
                return sets.Items.Count(set => set.Status?.ReadyReplicas == 2) == 2;
            },
            "two reconcilers and two workers to be ready"
        );

    private static async Task WaitForTopicsAsync(EmptyCluster cluster, int partitions)
    {
        foreach (var topic in Topics)
        {
            await cluster.WaitUntilAsync(
                async () =>
                    (int?)(await cluster.FindAsync($"kafkatopic/{topic}", Namespace))?["spec"]?["partitions"]
                    == partitions,
                $"{topic} to have {partitions} partitions in its spec",
                TimeSpan.FromMinutes(2.5)
            );
            await cluster.WaitForReadyAsync($"kafkatopic/{topic}", Namespace);
        }
    }

    private static string TopicManifests(int partitions) =>
        string.Join(
            "---\n",
            Topics.Select(topic =>
                $$"""
                    apiVersion: gitopskafka.io/v1alpha1
                    kind: KafkaTopic
                    metadata: {name: {{topic}}, namespace: {{Namespace}}}
                    spec: {clusterRef: {name: orders}, partitions: {{partitions}}, replicationFactor: 1}

                    """
            )
        );
}
