using System.Text.RegularExpressions;
using Confluent.Kafka;
using GitOpsKafka.Tests.EndToEnd.Fixtures.Load;
using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>Operates the secured cluster that <c>gitopskafka init</c> writes, with the Helm chart and under load.</summary>
[Collection(EmptyClusterCollection.Name)]
[Trait("Category", "Soak")]
public sealed class MainJobTests(ITestOutputHelper output)
{
    private const string Namespace = "streaming";
    private const string Cluster = "kafkacluster/main";
    private const string OldVersion = "4.2.1";

    private const string Access = """
          tenants: [{namespaces: [shop], topicPrefixes: [shop.]}]
          policies: [{name: teams, scope: Tenant, topics: {config: {retention.ms: {max: 30d}}}}]
          listeners:
            - {name: outside, port: 9094, type: nodeport, tls: true, authentication: {type: mtls}}
        """;

    private const string LoadAcls = """
            - {resource: {type: group, name: orders-load}, operations: [Read]}
            - {resource: {type: transactionalId, name: orders-load}, operations: [Write]}
        """;

    private const string Pool = """
          brokerPools:
            - name: fast
              firstId: 100
              replicas: 1
              storage: {volumes: [{id: 0, size: 20Gi}]}
              resources: {requests: {cpu: 50m, memory: 1Gi}}
              jvm: {heap: 256Mi}
          brokers:
        """;

    private const string ForbiddenTopic = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata: {name: shop.carts, namespace: shop}
        spec: {clusterRef: {name: main, namespace: streaming}, partitions: 1, config: {retention.ms: -1}}
        """;

    private static readonly TimeSpan ChangeTimeout = TimeSpan.FromMinutes(15);

    private readonly List<string> _commits = [];
    private string _manifest = "";

    [SkippableFact]
    public Task Pushes_lose_no_record_and_the_audit_log_has_each_change_and_a_denial() =>
        EmptyCluster.RunAsync(output, async cluster =>
        {
            var client = await InstallAsync(cluster);
            await using var load = new VerifyingLoad(client, "orders");
            await load.WaitForProgressAsync();
            var pods = cluster.PodsIn(Namespace);
            var first = await pods.GetUidsAsync();

            await PushAsync(cluster, "a pool", "  brokers:", Pool);
            Assert.Equal([0, 1, 2, 100], BrokersWithReplicas(client));
            await PushAsync(cluster, "more CPU", "cpu: 50m", "cpu: 60m");
            Assert.All(await pods.GetCpuRequestsAsync(), cpu => Assert.Equal("60m", cpu));
            Assert.Empty(await pods.ListRecreatedAsync(first));

            await PushAsync(
                cluster,
                "a retired broker",
                "brokers:\n    replicas: 3",
                "retiredBrokers: [1]\n  brokers:\n    replicas: 2"
            );
            Assert.Equal([0, 2, 100], BrokersWithReplicas(client));

            await PushAsync(cluster, "a new volume", "{id: 0, size: 20Gi}", "{id: 1, size: 15Gi}");
            await PushAsync(cluster, "an upgrade", OldVersion, EmptyCluster.KafkaVersion);
            await AssertUpgradedOnNewVolumesAsync(cluster);
            await AssertTenantIsDeniedAsync(cluster);

            await load.WaitForProgressAsync();
            var report = await load.StopAsync();
            cluster.LogStep($"{report}");
            report.AssertRecordsIntact();
            await load.AssertStillStoredAsync(new Kcat(client, "orders"));
            await AssertAuditLogAsync(cluster);
        });

    private async Task<ClientConfig> InstallAsync(EmptyCluster cluster)
    {
        var skipReason = TestDependencies.Current.KafkaVersionSkipReason(OldVersion);
        Skip.If(skipReason is not null, skipReason);
        await cluster.Nodes.LoadKafkaImageAsync(TestDependencies.Current.Kafka(OldVersion), default);
        await cluster.KubectlAsync("create", "namespace", Namespace);
        (await cluster.RunCliAsync("init", cluster.WorkingCopy.Folder, "--ci=none")).EnsureSuccess();
        await File.AppendAllTextAsync(FindFile(cluster, "KafkaUser"), LoadAcls);
        _manifest = await File.ReadAllTextAsync(FindFile(cluster, "KafkaCluster"));
        _manifest = Regex
            .Replace(Regex.Replace(_manifest, @"heap: \w+", "heap: 256Mi"), @"cpu: \w+", "cpu: 50m")
            .Replace(EmptyCluster.KafkaVersion, OldVersion);
        await cluster.Helm.InstallAsync(
            $"source.url={cluster.Repository.GitUrl}",
            "source.interval=5s",
            "events.cluster.heap=256Mi",
            "events.cluster.replicas=1",
            "webhook.replicas=1"
        );
        await PushAsync(cluster, "the cluster", "  listeners:", Access);
        await cluster.WaitForReadyAsync("kafkatopic/orders", Namespace);
        await cluster.WaitForReadyAsync("kafkauser/checkout", Namespace);
        var listeners = (await cluster.FindAsync(Cluster, Namespace))!["status"]!["listeners"]!.AsArray();
        return ClientConfigs.OfUser(
            await cluster.Kubernetes.CoreV1.ReadNamespacedSecretAsync("checkout", Namespace),
            (string)listeners.Single(listener => (string?)listener!["name"] == "outside")!["bootstrapServers"]!
        );
    }

    private static string FindFile(EmptyCluster cluster, string kind) =>
        Directory
            .GetFiles(cluster.WorkingCopy.Folder, "*.yaml", SearchOption.AllDirectories)
            .Single(file => File.ReadLines(file).Contains($"kind: {kind}"));

    /// <summary>Replaces a text in the cluster's manifest, and waits until that commit is applied.</summary>
    private async Task PushAsync(EmptyCluster cluster, string change, string before, string after)
    {
        Assert.Contains(before, _manifest);
        _manifest = _manifest.Replace(before, after);
        var file = Path.GetRelativePath(cluster.WorkingCopy.Folder, FindFile(cluster, "KafkaCluster"));
        var commit = await cluster.PushAsync(file, _manifest);
        _commits.Add(commit);
        await cluster.WaitUntilAsync(
            async () => $"{(await cluster.FindAsync(Cluster, Namespace))?["status"]}".Contains(commit),
            $"the commit of {change}",
            ChangeTimeout
        );
        await cluster.WaitForReadyAsync(Cluster, Namespace, timeout: ChangeTimeout);
        cluster.LogStep(change);
    }

    private static int[] BrokersWithReplicas(ClientConfig client)
    {
        using var admin = new AdminClientBuilder(client).Build();
        var topic = admin.GetMetadata("orders", TimeSpan.FromSeconds(60)).Topics.Single();
        return [.. topic.Partitions.SelectMany(partition => partition.Replicas).Distinct().Order()];
    }

    private static async Task AssertUpgradedOnNewVolumesAsync(EmptyCluster cluster)
    {
        var features = await cluster
            .PodsIn(Namespace)
            .RunAdminToolAsync("main-brokers-0", "kafka-features.sh", "describe");
        Assert.Contains("FinalizedVersionLevel: 4.3-IV0", features);
        Assert.Equal(
            ["data-1-main-brokers-0", "data-1-main-brokers-2", "data-1-main-brokers-fast-0"],
            from pod in (await cluster.Kubernetes.CoreV1.ListNamespacedPodAsync(Namespace)).Items
            from volume in pod.Spec.Volumes
            where pod.Name().Contains("-brokers-") && volume.PersistentVolumeClaim is not null
            select volume.PersistentVolumeClaim.ClaimName
        );
    }

    private static async Task AssertTenantIsDeniedAsync(EmptyCluster cluster)
    {
        await cluster.KubectlAsync("create", "namespace", "shop");
        await cluster.KubectlAsync("create", "role", "team", "-n=shop", "--verb=*", "--resource=kafkatopics");
        await cluster.KubectlAsync("create", "rolebinding", "team", "-n=shop", "--role=team", "--user=tenant");

        foreach (var (manager, cause) in new[] { ("kubectl", "retention.ms"), ("gitopskafka", "GEN-147") })
        {
            string[] apply = ["apply", "--server-side", $"--field-manager={manager}", "--as=tenant", "--filename=-"];
            var run = await cluster.Nodes.Kubectl.RunAsync(ForbiddenTopic, default, apply);

            Assert.NotEqual(0, run.ExitCode);
            Assert.Contains(cause, run.Error);
        }

        Assert.Null(await cluster.FindAsync("kafkatopic/shop.carts", "shop"));
    }

    private async Task AssertAuditLogAsync(EmptyCluster cluster)
    {
        output.WriteLine((await cluster.RunCliAsync("audit", "verify")).EnsureSuccess().Output);
        var events = (await cluster.RunCliAsync("audit", "export"))
            .EnsureSuccess()
            .Output.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => JsonElement.Parse(JsonElement.Parse(line).GetProperty("value").GetBytesFromBase64()))
            .ToLookup(entry => entry.Text("type"));
        var applied =
            from request in events[EventTypes.NameOf<PlatformEvent.ChangeRequested>()]
            join outcome in events[EventTypes.NameOf<PlatformEvent.ChangeApplied>()]
                on request.GetProperty("data").Text("changeId") equals outcome.GetProperty("data").Text("changeId")
            where request.Text("subject") == "KafkaCluster/streaming/main"
            select request.GetProperty("data").GetProperty("cause");
        Assert.All(_commits, commit => Assert.Contains(applied, entry => entry.GetRawText().Contains(commit)));
        Assert.Contains(events["io.gitopskafka.admission.denied.v1"], entry =>
            entry.GetProperty("data").Text("user") == "tenant"
        );
    }
}
