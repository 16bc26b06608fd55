using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>
/// Tests the managed event cluster in its default shape. The topics of the test are in that cluster too, so that it
/// needs no second Kafka. Their changes travel through the event topic like those of any other resource.
/// </summary>
[Collection(EmptyClusterCollection.Name)]
[Trait("Category", "Soak")]
public sealed class EventClusterTests(ITestOutputHelper output)
{
    private const string Namespace = HelmRelease.Namespace;

    private const string Name = "gitopskafka-events";

    private const string Nodes = $"gitopskafka.io/cluster={Name}";

    private const string Processes = "app.kubernetes.io/name=gitopskafka";

    [SkippableFact]
    public Task Event_cluster_recovers_from_a_reverted_configuration_while_all_its_pods_are_down() =>
        EmptyCluster.RunAsync(output, async cluster =>
        {
            await PushTopicAsync(cluster, "first");
            await cluster.Helm.InstallAsync(
                $"source.url={cluster.Repository.GitUrl}",
                "source.interval=5s",
                "webhook.replicas=1"
            );
            await cluster.WaitForReadyAsync("kafkatopic/first", Namespace);
            cluster.LogStep("event cluster created, and the first topic ready");
            var processes = await DescribeProcessesAsync(cluster);

            await BreakEventClusterAsync(cluster);
            var commit = await PushTopicAsync(cluster, "second");
            await WaitForCommitAsync(cluster, commit);
            Assert.Null(await cluster.FindAsync("kafkatopic/second", Namespace));
            cluster.LogStep("all nodes down, and a change waits in the spool");

            await cluster.PushAsync("events.yaml", null);
            await cluster.WaitForReadyAsync("kafkatopic/second", Namespace);
            cluster.LogStep("configuration reverted, and the waiting change applied");
            await cluster.WaitForReadyAsync($"kafkacluster/{Name}", Namespace);

            await RotateCertificateAsync(cluster);
            await PushTopicAsync(cluster, "third");
            await cluster.WaitForReadyAsync("kafkatopic/third", Namespace);
            cluster.LogStep("client certificate rotated, and another change applied");

            Assert.Equal(processes, await DescribeProcessesAsync(cluster));
            AssertPermissionsWereExact(cluster);
            await AssertAuditLogIsCompleteAsync(cluster, commit);
        });

    [SkippableFact]
    public Task Single_node_grows_to_three_during_commits() => EmptyCluster.RunAsync(output, async cluster =>
        {
            string[] values = [$"source.url={cluster.Repository.GitUrl}", "source.interval=5s", "webhook.replicas=1"];
            List<string> commits = [await PushTopicAsync(cluster, "topic-0", replicas: 1)];
            await cluster.Helm.InstallAsync([.. values, "events.cluster.replicas=1"]);
            await cluster.WaitForReadyAsync("kafkatopic/topic-0", Namespace);
            cluster.LogStep("one node created");

            await cluster.Helm.UpgradeAsync([.. values, "events.cluster.replicas=3"]);
            var growth = cluster.WaitUntilAsync(
                () => IsReplicatedAsync(cluster),
                "three replicas",
                TimeSpan.FromMinutes(8)
            );
            for (; !growth.IsCompleted; await Task.WhenAny(growth, Task.Delay(TimeSpan.FromSeconds(15))))
                commits.Add(await PushTopicAsync(cluster, $"topic-{commits.Count}", replicas: 1));
            await growth;
            await cluster.WaitForReadyAsync($"kafkacluster/{Name}", Namespace);
            await cluster.WaitForReadyAsync($"kafkatopic/topic-{commits.Count - 1}", Namespace);
            cluster.LogStep($"three nodes ready after {commits.Count} commits");

            var verify = await cluster.RunCliAsync("audit", "verify");
            output.WriteLine(verify.Output);
            verify.EnsureSuccess();
            var changes = (await cluster.RunCliAsync("audit", "list")).EnsureSuccess().Output.Split('\n');
            Assert.All(Enumerable.Range(0, commits.Count), index =>
                Assert.Contains(changes, line => HasAll(line, $"KafkaTopic/{Namespace}/topic-{index} ", "applied"))
            );
            var voters = await cluster
                .PodsIn(Namespace)
                .RunAdminToolAsync($"{Name}-brokers-0", "kafka-metadata-quorum.sh", "describe", "--replication");
            Assert.Equal(3, voters.Split('\n').Count(line => HasAll(line, "Leader") || HasAll(line, "Follower")));
        });

    private static async Task<bool> IsReplicatedAsync(EmptyCluster cluster) =>
        (await cluster.FindAsync($"kafkatopic/{Name}", Namespace))?["status"]?["replicationFactor"]?.ToString() == "3"
        && (await cluster.FindReadyConditionAsync($"kafkatopic/{Name}", Namespace))?["status"]?.ToString() == "True";

    /// <summary>Commits a node selector that no node matches, and deletes all pods once the first is replaced.</summary>
    private static async Task BreakEventClusterAsync(EmptyCluster cluster)
    {
        var live = (await cluster.FindAsync($"kafkacluster/{Name}", Namespace))!;
        var manifest = new JsonObject
        {
            ["apiVersion"] = live["apiVersion"]!.DeepClone(),
            ["kind"] = "KafkaCluster",
            ["metadata"] = new JsonObject { ["name"] = Name, ["namespace"] = Namespace },
            ["spec"] = live["spec"]!.DeepClone(),
        };
        manifest["spec"]!["brokers"]!["template"] = JsonNode.Parse("""{"nodeSelector": {"disk": "missing"}}""");
        await cluster.PushAsync("events.yaml", manifest.ToJsonString());
        await cluster.WaitUntilAsync(
            async () => (await ListPodsAsync(cluster, Nodes)).Any(IsBroken),
            "the first node to get the broken configuration"
        );
        await cluster.KubectlAsync("delete", "pods", $"--namespace={Namespace}", $"--selector={Nodes}", "--wait=false");
        // A node that has lost its quorum can take minutes to terminate.
        await cluster.WaitUntilAsync(
            async () => (await ListPodsAsync(cluster, Nodes)).Count(IsBroken) >= 2,
            "the quorum to be replaced by pods that cannot start"
        );
    }

    private static bool IsBroken(V1Pod pod) => pod.Spec.NodeSelector?.ContainsKey("disk") == true;

    private static Task WaitForCommitAsync(EmptyCluster cluster, string commit) =>
        cluster.WaitUntilAsync(
            async () =>
                (await cluster.FindAsync("gitsource/platform", Namespace))?["status"]?["commit"]?.ToString() == commit,
            "the reconciler to read the commit"
        );

    private static async Task RotateCertificateAsync(EmptyCluster cluster)
    {
        var loads = await CountCredentialLoadsAsync(cluster);
        await cluster.KubectlAsync(
            "annotate",
            $"kafkauser/{Name}",
            $"--namespace={Namespace}",
            "gitopskafka.io/rotate=1"
        );
        await cluster.WaitUntilAsync(
            async () => (await CountCredentialLoadsAsync(cluster)).Zip(loads).All(pod => pod.First > pod.Second),
            "all processes to load the new certificate",
            TimeSpan.FromMinutes(2)
        );
    }

    private static async Task<List<int>> CountCredentialLoadsAsync(EmptyCluster cluster)
    {
        var counts = new List<int>();
        foreach (var pod in await ListPodsAsync(cluster, Processes))
        {
            var log = await cluster.KubectlAsync("logs", pod.Name(), $"--namespace={Namespace}");
            counts.Add(
                log.Split('\n').Count(line => line.Contains("Loaded the credentials", StringComparison.Ordinal))
            );
        }

        return counts;
    }

    /// <summary>Complements <see cref="InstallTests"/>, which does not use the permissions for the event cluster.</summary>
    private static void AssertPermissionsWereExact(EmptyCluster cluster)
    {
        var entries = cluster.Nodes.AuditLog.Read();
        Assert.DoesNotContain(entries, entry => entry.Code is 401 or 403);
        Assert.Empty(RbacPermission.ForEventCluster.Except(entries.SelectMany(RbacPermission.RequiredBy)));
    }

    private async Task AssertAuditLogIsCompleteAsync(EmptyCluster cluster, string commitDuringOutage)
    {
        var verify = await cluster.RunCliAsync("audit", "verify");
        output.WriteLine(verify.Output);
        verify.EnsureSuccess();
        var changes = (await cluster.RunCliAsync("audit", "list")).EnsureSuccess().Output;
        output.WriteLine(changes);
        var lines = changes.Split('\n');
        Assert.Contains(lines, line => HasAll(line, $"KafkaCluster/{Namespace}/{Name} ", "create", "applied"));
        Assert.Contains(lines, line => HasAll(line, $"KafkaCluster/{Namespace}/{Name} ", "update", "superseded"));
        Assert.Contains(lines, line => HasAll(line, $"KafkaCluster/{Namespace}/{Name} ", "update", "applied"));
        Assert.Contains(lines, line => HasAll(line, $"KafkaTopic/{Namespace}/second ", commitDuringOutage[..8]));
    }

    private static bool HasAll(string line, params string[] parts) =>
        Array.TrueForAll(parts, part => line.Contains(part, StringComparison.Ordinal));

    /// <summary>Returns a text for each pod of GitOpsKafka that changes if the pod or its container restarts.</summary>
    private static async Task<List<string>> DescribeProcessesAsync(EmptyCluster cluster) =>
        [
            .. (await ListPodsAsync(cluster, Processes)).Select(pod =>
                $"{pod.Name()} {pod.Uid()} {pod.Status.ContainerStatuses[0].RestartCount}"
            ),
        ];

    private static async Task<IList<V1Pod>> ListPodsAsync(EmptyCluster cluster, string selector) =>
        (await cluster.Kubernetes.CoreV1.ListNamespacedPodAsync(Namespace, labelSelector: selector)).Items;

    private static Task<string> PushTopicAsync(EmptyCluster cluster, string name, int replicas = 3) =>
        cluster.PushAsync(
            $"{name}.yaml",
            $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata: {name: {{name}}, namespace: {{Namespace}} }
            spec:
              clusterRef: {name: {{Name}} }
              partitions: 1
              replicationFactor: {{replicas}}
            """
        );
}
