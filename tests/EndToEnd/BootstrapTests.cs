using System.Diagnostics;

namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>Tests <c>gitopskafka bootstrap</c>, <c>check</c> and <c>uninstall</c> with only a kubeconfig.</summary>
[Collection(EmptyClusterCollection.Name)]
[Trait("Category", "Soak")]
public sealed class BootstrapTests(ITestOutputHelper output)
{
    private const string Manifests = $$"""
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaCluster
        metadata: {name: orders, namespace: streaming}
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
        metadata: {name: orders.v1, namespace: streaming}
        spec: {clusterRef: {name: orders}, partitions: 3, replicationFactor: 1}

        """;

    private static readonly TimeSpan FirstTopicLimit = TimeSpan.FromMinutes(5);

    [SkippableFact]
    public Task Bootstrap_reaches_the_first_topic_and_a_second_run_changes_nothing() =>
        EmptyCluster.RunAsync(output, async cluster =>
        {
            Skip.IfNot(cluster.Git.HasHttps, TestDependencies.Current.GitHttpsSkipReason);
            await cluster.KubectlAsync("create", "namespace", "streaming");
            var commit = await cluster.PushAsync("kafka/orders.yaml", Manifests);
            await File.WriteAllTextAsync(Path.Combine(cluster.Home, "token"), GitServer.Password);
            string[] bootstrap =
            [
                "bootstrap",
                $"--repo={cluster.Repository.PrivateUrl}",
                "--path=kafka",
                $"--username={GitServer.UserName}",
                "--token-file=token",
                $"--ca-file={cluster.Git.CaFile}",
                "--timeout=6m",
            ];

            var started = Stopwatch.GetTimestamp();
            var first = await RunAsync(cluster, bootstrap);
            var elapsed = Stopwatch.GetElapsedTime(started);

            Assert.Contains($"commit {commit[..8]} is applied, with 2 resources", first, StringComparison.Ordinal);
            var topic = await cluster.FindReadyConditionAsync("kafkatopic/orders.v1", "streaming");
            Assert.Equal("True", (string?)topic?["status"]);
            await AssertEveryCheckPassesAsync(cluster);
            await AssertSecondRunChangesNothingAsync(cluster, bootstrap);
            await AssertUninstallKeepsTheBrokersAsync(cluster);
            Assert.InRange(elapsed, TimeSpan.Zero, FirstTopicLimit);
        });

    private async Task AssertEveryCheckPassesAsync(EmptyCluster cluster)
    {
        var checks = JsonNode.Parse(await RunAsync(cluster, "check", "--output=json"))!["checks"]!.AsArray();

        Assert.Contains(checks, check => (string?)check!["name"] == "spools");
        Assert.All(checks, check => Assert.Equal("passed", (string?)check!["status"]));
    }

    private async Task AssertSecondRunChangesNothingAsync(EmptyCluster cluster, string[] bootstrap)
    {
        var before = await ListVersionsAsync(cluster);
        var pods = await cluster.PodsIn("gitopskafka").GetUidsAsync();

        var second = await RunAsync(cluster, bootstrap);

        Assert.EndsWith("Nothing was changed.\n", second, StringComparison.Ordinal);
        Assert.Contains("GitSource/platform=", before, StringComparison.Ordinal);
        Assert.Equal(before, await ListVersionsAsync(cluster));
        Assert.Equal(pods, await cluster.PodsIn("gitopskafka").GetUidsAsync());
    }

    private async Task AssertUninstallKeepsTheBrokersAsync(EmptyCluster cluster)
    {
        var pods = await cluster.PodsIn("streaming").GetUidsAsync();

        await RunAsync(cluster, "uninstall", "--yes", "--timeout=2m");

        Assert.Equal(pods, await cluster.PodsIn("streaming").GetUidsAsync());
        Assert.Equal(pods.Count, (await cluster.PodsIn("streaming").ListReadyAsync()).Count);
        // Neither a webhook configuration nor a finalizer blocks a deletion.
        await cluster.KubectlAsync("delete", "kafkacluster/orders", "--namespace=streaming", "--timeout=30s");
    }

    /// <summary>Returns the resource version of each installed object.</summary>
    private static Task<string> ListVersionsAsync(EmptyCluster cluster) =>
        cluster.KubectlAsync(
            "get",
            "gitsources,namespaces,configmaps,secrets,serviceaccounts,services,roles,rolebindings,clusterroles,"
                + "clusterrolebindings,statefulsets,deployments,validatingwebhookconfigurations,"
                + "mutatingwebhookconfigurations",
            "--namespace=gitopskafka",
            "--selector=app.kubernetes.io/managed-by=gitopskafka-cli",
            "--output=jsonpath={range .items[*]}{.kind}/{.metadata.name}={.metadata.resourceVersion} {end}"
        );

    private async Task<string> RunAsync(EmptyCluster cluster, params string[] arguments)
    {
        var run = await cluster.RunCliAsync(arguments);
        cluster.LogStep($"gitopskafka {arguments[0]} took {run.Duration.TotalSeconds:0} s");
        output.WriteLine(run.Error + run.Output);
        Assert.DoesNotContain(GitServer.Password, run.Error + run.Output, StringComparison.Ordinal);
        return run.EnsureSuccess().Output;
    }
}
