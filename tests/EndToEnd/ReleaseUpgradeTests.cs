using System.Security.Cryptography;
using Confluent.Kafka;
using GitOpsKafka.Core.Rendering;
using GitOpsKafka.Tests.Support.Scenarios;
using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>Tests the documented steps that upgrade GitOpsKafka from a <see cref="PreviousRelease"/>.</summary>
[Collection(EmptyClusterCollection.Name)]
[Trait("Category", "Soak")]
public sealed class ReleaseUpgradeTests(ITestOutputHelper output)
{
    private const string Namespace = "streaming";

    /// <summary>A cluster with racks and certificates, and a user.</summary>
    private const string ClusterManifests = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaCluster
        metadata: {name: orders, namespace: streaming}
        spec:
          version: 4.3.1
          controllers:
            replicas: 1
            storage: {volumes: [{id: 0, size: 1Gi}]}
            resources: {requests: {cpu: 50m, memory: 384Mi}}
            jvm: {heap: 256Mi}
          brokers:
            replicas: 3
            storage: {volumes: [{id: 0, size: 1Gi}]}
            resources: {requests: {cpu: 50m, memory: 384Mi}}
            jvm: {heap: 256Mi}
          rack: {topologyKey: topology.kubernetes.io/zone}
          internalTls: true
          listeners:
            - {name: plain, port: 9092}
            - {name: tls, port: 9093, tls: true, authentication: {type: mtls}}
          config: {default.replication.factor: 3, min.insync.replicas: 2}
        ---
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaUser
        metadata: {name: shop, namespace: streaming}
        spec:
          clusterRef: {name: orders}
          authentication: {type: mtls}
          quotas: {producerByteRate: 10Mi}

        """;

    private static readonly string[] Resources = ["kafkacluster/orders", "kafkauser/shop", "kafkatopic/orders.v1"];

    /// <summary>Several resyncs, each of which compares all resources with their live state.</summary>
    private static readonly TimeSpan ObservationTime = TimeSpan.FromSeconds(15);

    private static readonly CancellationToken None = CancellationToken.None;

    [SkippableTheory]
    [InlineData("33c02610")]
    [InlineData("d2f827eb")]
    [InlineData("71dfeb77")]
    public async Task Upgrade_under_load_restarts_each_node_once_reports_no_drift_and_continues_the_audit_log(
        string commit
    )
    {
        var previous = await PreviousRelease.BuildAsync(commit);
        await EmptyCluster.RunAsync(output, async cluster =>
        {
            await using var eventBroker = await KafkaBroker.StartNewAsync(None, host: cluster.Nodes.Host);
            var events = eventBroker.BootstrapServers;
            await InstallAsync(cluster, previous, events);
            var heads = await SaveAuditHeadsAsync(cluster, previous, events);
            var credentials = await HashSecretsAsync(cluster);
            var client = new Kcat(
                new ClientConfig { BootstrapServers = "orders-bootstrap.streaming.svc:9092" },
                "orders.v1",
                cluster.Nodes
            );
            await client.WaitForTopicAsync();

            string[] restarts = [];
            var written = await client.WriteWhileAsync(async () =>
                restarts = await CountRestartsAsync(cluster, () => UpgradeAsync(cluster, events))
            );

            Assert.Equal(
                ["orders-brokers-0: 1", "orders-brokers-1: 1", "orders-brokers-2: 1", "orders-controllers-0: 1"],
                restarts
            );
            Assert.True(await AreNodesUpgradedAsync(cluster));
            Assert.Contains(credentials, line => line.StartsWith("shop/user.key ", StringComparison.Ordinal));
            Assert.Empty(credentials.Except(await HashSecretsAsync(cluster), StringComparer.Ordinal));
            Assert.Equal(
                written.Order(StringComparer.Ordinal),
                (await client.ReadAsync(written.Count)).Order(StringComparer.Ordinal)
            );
            await AssertNoDriftWasReportedAsync(cluster, "--bootstrap-servers", events);
            var verification = await cluster.RunCliAsync(
                "audit",
                "verify",
                $"--heads={heads}",
                $"--bootstrap-servers={events}"
            );
            output.WriteLine(verification.EnsureSuccess().Output);
            cluster.LogStep($"{written.Count} records and the audit log verified");
        });
    }

    [SkippableFact]
    public async Task Changelog_upgrades_a_secured_and_an_open_cluster_of_0_2_0_without_a_failed_client()
    {
        var previous = await PreviousRelease.BuildAsync("523cb95e");
        await EmptyCluster.RunAsync(output, async cluster =>
        {
            var changelog = new ChangelogSteps(cluster, previous);
            await changelog.InstallAsync();
            var credentials = await HashSecretsAsync(cluster);
            var secret = await cluster.Kubernetes.CoreV1.ReadNamespacedSecretAsync("checkout", Namespace);
            var user = ClientConfigs.OfUser(secret, "orders-bootstrap.streaming.svc:9093");
            var anonymous = new ClientConfig { BootstrapServers = "clicks-bootstrap.streaming.svc:9092" };
            var secured = new Kcat(user, "orders.v1", cluster.Nodes);
            var open = new Kcat(anonymous, "clicks.v1", cluster.Nodes);
            await secured.WaitForTopicAsync();
            await open.WaitForTopicAsync();

            string[] restarts = [];
            var count = await secured.AssertServedWhileAsync("checkout", () =>
                open.AssertServedWhileAsync("reports", async () =>
                    restarts = await CountRestartsAsync(cluster, changelog.UpgradeAsync)
                )
            );

            cluster.LogStep($"{count} records verified; restarts: {string.Join(", ", restarts)}");
            Assert.Equal(ChangelogSteps.Nodes, restarts.Length);
            Assert.All(restarts, node => Assert.EndsWith(": 1", node, StringComparison.Ordinal));
            foreach (var key in new[] { "checkout/user.key ", "orders-clients-ca-key/ca.key " })
                Assert.Contains(credentials, line => line.StartsWith(key, StringComparison.Ordinal));
            Assert.Empty(credentials.Except(await HashSecretsAsync(cluster), StringComparer.Ordinal));
            await new Kcat(anonymous, "undeclared", cluster.Nodes).AssertRoundTripAsync(10);
            output.WriteLine((await cluster.RunCliAsync("audit", "verify")).EnsureSuccess().Output);
            await AssertNoDriftWasReportedAsync(cluster);
        });
    }

    [SkippableFact]
    public async Task Volume_change_of_the_previous_release_resumes_with_at_most_one_more_restart()
    {
        var previous = await PreviousRelease.BuildAsync("71dfeb77");
        await EmptyCluster.RunAsync(output, async cluster =>
        {
            await using var eventBroker = await KafkaBroker.StartNewAsync(None, host: cluster.Nodes.Host);
            var events = eventBroker.BootstrapServers;
            await InstallAsync(cluster, previous, events);
            var client = new Kcat(
                new ClientConfig { BootstrapServers = "orders-bootstrap.streaming.svc:9092" },
                "orders.v1",
                cluster.Nodes
            );
            await client.WaitForTopicAsync();

            string[] restarts = [];
            var written = await client.WriteWhileAsync(async () =>
                restarts = await CountRestartsAsync(cluster, () => ChangeVolumeDuringUpgradeAsync(cluster, events))
            );

            // Three restarts mount the new volume, remove the old log directory, and release the old volume.
            Assert.Equal(4, restarts.Length);
            Assert.All(restarts, count => Assert.Matches(@"^orders-(brokers-\d: [34]|controllers-0: 1)$", count));
            Assert.Equal(
                written.Order(StringComparer.Ordinal),
                (await client.ReadAsync(written.Count)).Order(StringComparer.Ordinal)
            );
            cluster.LogStep($"{written.Count} records verified");
        });
    }

    private static async Task ChangeVolumeDuringUpgradeAsync(EmptyCluster cluster, string events)
    {
        var brokers = ClusterManifests.IndexOf("  brokers:", StringComparison.Ordinal);
        var changed =
            ClusterManifests[..brokers]
            + ClusterManifests[brokers..].Replace("id: 0", "id: 1", StringComparison.Ordinal);
        await cluster.PushAsync("orders.yaml", $"{changed}---\n{OrdersManifests.Topic("orders.v1")}");
        await cluster.WaitUntilAsync(() => IsMountedAsync(volume: 1), "the first restart", TimeSpan.FromMinutes(3));

        await InstallOverlay.ApplyAsync(cluster, Checkout.Root, ProductImage.Tag, events);
        cluster.LogStep("upgraded");
        Assert.True(await IsMountedAsync(volume: 0), "The previous release has already completed the change.");

        await cluster.WaitUntilAsync(
            async () => !await IsMountedAsync(volume: 0),
            "the removal of the volume",
            TimeSpan.FromMinutes(12)
        );
        await cluster.WaitForReadyAsync("kafkacluster/orders", Namespace);
        Assert.False(await IsMountedAsync(volume: 0));

        async Task<bool> IsMountedAsync(int volume) =>
            (await ListKafkaPodsAsync(cluster))
                .SelectMany(pod => pod.Spec.Volumes)
                .Any(mount =>
                    mount.PersistentVolumeClaim?.ClaimName.StartsWith(
                        $"data-{volume}-orders-brokers",
                        StringComparison.Ordinal
                    ) == true
                );
    }

    private static async Task<IList<V1Pod>> ListKafkaPodsAsync(EmptyCluster cluster) =>
        (await cluster.Kubernetes.CoreV1.ListPodForAllNamespacesAsync(labelSelector: MetadataKeys.Cluster)).Items;

    private static async Task InstallAsync(EmptyCluster cluster, PreviousRelease previous, string events)
    {
        await cluster.Nodes.LoadProductImageAsync(previous.Commit, previous.Programs, None);
        await cluster.KubectlAsync("create", "namespace", Namespace);
        await cluster.PushAsync("orders.yaml", $"{ClusterManifests}---\n{OrdersManifests.Topic("orders.v1")}");
        await InstallOverlay.ApplyAsync(cluster, previous.Source, previous.Commit, events);
        foreach (var resource in Resources)
            await cluster.WaitForReadyAsync(resource, Namespace);
        await WaitForOutcomesAsync(cluster, events);
        cluster.LogStep($"{previous.Commit} installed, and its cluster ready");
    }

    /// <summary>Follows the documented steps, and then shows that the new release applies a commit.</summary>
    private static async Task UpgradeAsync(EmptyCluster cluster, string events)
    {
        // The previous release rejects the lines that these findings ask for.
        var findings = await cluster.RunCliAsync("validate", cluster.WorkingCopy.Folder);
        Assert.Contains("KC-191", findings.Output + findings.Error, StringComparison.Ordinal);
        (await cluster.RunCliAsync("check-upgrade", "--all-namespaces")).EnsureSuccess();

        await InstallOverlay.ApplyAsync(cluster, Checkout.Root, ProductImage.Tag, events);
        cluster.LogStep("upgraded");

        await cluster.PushAsync("refunds.yaml", OrdersManifests.Topic("refunds.v1"));
        await cluster.WaitForReadyAsync("kafkatopic/refunds.v1", Namespace);
        cluster.LogStep("a new commit applied");
        await cluster.WaitUntilAsync(
            () => AreNodesUpgradedAsync(cluster),
            "the rolling restart of the upgrade",
            TimeSpan.FromMinutes(10)
        );
        await Task.Delay(ObservationTime);
        foreach (var resource in Resources)
            await cluster.WaitForReadyAsync(resource, Namespace);
        await WaitForOutcomesAsync(cluster, events);
    }

    private static Task WaitForOutcomesAsync(EmptyCluster cluster, string events) =>
        cluster.WaitUntilAsync(
            async () =>
            {
                var run = await cluster.RunCliAsync(
                    "audit",
                    "list",
                    "--open",
                    "-o",
                    "json",
                    "--bootstrap-servers",
                    events
                );
                return JsonElement.Parse(run.EnsureSuccess().Output).GetArrayLength() == 0;
            },
            "every change to have an outcome",
            TimeSpan.FromMinutes(2)
        );

    /// <summary>Verifies the audit log with the previous CLI, and returns a file with its chain heads.</summary>
    private static async Task<string> SaveAuditHeadsAsync(EmptyCluster cluster, PreviousRelease previous, string events)
    {
        var run = await ToolRun.RunAsync(
            "dotnet",
            [
                Path.Combine(previous.Programs, "gitopskafka.dll"),
                "audit",
                "verify",
                "-o",
                "json",
                "--bootstrap",
                events,
            ],
            None
        );
        var file = Path.Combine(cluster.Home, "heads.json");
        await File.WriteAllTextAsync(file, run.EnsureSuccess().Output);
        return file;
    }

    /// <summary>Returns how often each Kafka node has restarted during the work.</summary>
    private static async Task<string[]> CountRestartsAsync(EmptyCluster cluster, Func<Task> start)
    {
        var pods = new Dictionary<string, V1Pod>(StringComparer.Ordinal);
        await ListAsync();
        var work = start();
        while (!work.IsCompleted)
        {
            await Task.Delay(TimeSpan.FromSeconds(1));
            await ListAsync();
        }

        await work;
        var counts = pods.Values.GroupBy(pod => pod.Name(), StringComparer.Ordinal);
        return [.. counts.Select(node => $"{node.Key}: {node.Sum(CountStarts) - 1}").Order(StringComparer.Ordinal)];

        async Task ListAsync()
        {
            foreach (var pod in await ListKafkaPodsAsync(cluster))
                pods[pod.Uid()] = pod;
        }

        static int CountStarts(V1Pod pod) =>
            1 + (pod.Status.ContainerStatuses?.Sum(container => container.RestartCount) ?? 0);
    }

    /// <summary>Returns whether every node runs the newest template, which this release has rendered.</summary>
    private static async Task<bool> AreNodesUpgradedAsync(EmptyCluster cluster)
    {
        var sets = (await cluster.Kubernetes.AppsV1.ListNamespacedStatefulSetAsync(Namespace)).Items;
        var upgraded = (await ListKafkaPodsAsync(cluster)).Where(pod =>
            pod.GetAnnotation(NodeAnnotations.Isolation) is not null
            && sets.Any(set => set.Status.UpdateRevision == pod.GetLabel("controller-revision-hash"))
        );
        return upgraded.Count() == sets.Sum(set => set.Spec.Replicas);
    }

    /// <summary>Returns a hash for each key of each Secret, so that a failure prints no credential.</summary>
    private static async Task<List<string>> HashSecretsAsync(EmptyCluster cluster) =>
        [
            .. from secret in (await cluster.Kubernetes.CoreV1.ListSecretForAllNamespacesAsync()).Items
            where secret.GetLabel("owner") != "helm"
            from entry in secret.Data
            // This entry lists the pods of the webhook.
            where (secret.Name(), entry.Key) is not ("gitopskafka-webhook-ca", "replicas")
            select $"{secret.Name()}/{entry.Key} {Convert.ToHexString(SHA256.HashData(entry.Value))}",
        ];

    private static async Task AssertNoDriftWasReportedAsync(EmptyCluster cluster, params string[] connection)
    {
        var export = await cluster.RunCliAsync(["audit", "export", .. connection]);
        var published = export
            .EnsureSuccess()
            .Output.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => JsonElement.Parse(JsonElement.Parse(line).GetProperty("value").GetBytesFromBase64()))
            .ToLookup(entry => entry.GetProperty("type").GetString(), entry => entry.GetRawText());
        var changes = await cluster.RunCliAsync(["audit", "list", .. connection]);
        cluster.Output.WriteLine(changes.EnsureSuccess().Output);

        Assert.Contains(published[EventTypes.NameOf<PlatformEvent.ChangeApplied>()], entry =>
            entry.Contains("refunds.v1", StringComparison.Ordinal)
        );
        var drift = string.Join('\n', published[EventTypes.NameOf<PlatformEvent.DriftDetected>()]);
        Assert.True(drift.Length == 0, drift);
    }
}
