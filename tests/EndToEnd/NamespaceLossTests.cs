using System.Diagnostics;
using System.Text.RegularExpressions;

namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>
/// Deletes the namespace of a cluster, and checks what the CLI and a real Prometheus report.
/// <see cref="RecoveryTests"/> recovers the records from the same loss.
/// </summary>
[Collection(EmptyClusterCollection.Name)]
[Trait("Category", "Soak")]
public sealed class NamespaceLossTests(ITestOutputHelper output)
{
    private const string Namespace = "streaming";

    private const string Alerts =
        $"ALERTS{{alertname=\"GitOpsKafkaResourcesDeleted\",resource_namespace=\"{Namespace}\"}}";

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
        spec: {clusterRef: {name: shop}, partitions: 1, replicationFactor: 1}

        """;

    private static readonly CancellationToken None = CancellationToken.None;

    [SkippableFact]
    public Task Deleted_namespace_is_a_finding_and_an_alert_within_two_minutes()
    {
        var skipReason = TestDependencies.Current.PrometheusSkipReason;
        Skip.If(skipReason is not null, skipReason);
        return EmptyCluster.RunAsync(output, async cluster =>
        {
            await InstallAsync(cluster);
            await using var prometheus = await StartPrometheusAsync(cluster);
            await WaitForStatusAsync(cluster, 0, "nothing needs attention");
            Assert.Empty(await prometheus.QueryAsync(Alerts));

            string[] deletion = ["delete", "namespace", Namespace, "--wait=false"];
            var denied = await cluster.Nodes.Kubectl.RunAsync(None, deletion);
            Assert.Contains("GEN-187", denied.Error, StringComparison.Ordinal);

            await cluster.KubectlAsync(
                "-n",
                Namespace,
                "annotate",
                "pvc",
                "--all",
                "gitopskafka.io/approve=delete until 2099-01-01"
            );
            await cluster.KubectlAsync(
                "-n",
                Namespace,
                "delete",
                "pvc",
                "-l",
                "gitopskafka.io/cluster",
                "--wait=false"
            );
            await cluster.WaitUntilAsync(
                async () => (await cluster.Nodes.Kubectl.RunAsync(None, deletion)).ExitCode == 0,
                "the webhook to allow the deletion of the namespace"
            );
            var deletedAt = Stopwatch.GetTimestamp();
            await WaitForStatusAsync(
                cluster,
                1,
                "ResourceDeleted in KafkaCluster/streaming/shop.*KafkaTopic/streaming/orders"
            );
            await WaitForAlertsAsync(cluster, prometheus, count: 2);
            Assert.InRange(Stopwatch.GetElapsedTime(deletedAt), TimeSpan.Zero, TimeSpan.FromMinutes(2));

            await WaitForStatusAsync(cluster, 1, "namespace streaming does not exist");
            await AssertCliAsync(cluster, 1, "ResourceDeleted in KafkaTopic", "status", "-n", Namespace);
            await AssertCliAsync(cluster, 1, "missing: KafkaCluster/streaming/shop", "reconcile", "--wait");
            await AssertCliAsync(
                cluster,
                0,
                "KafkaTopic/streaming/orders +restore +- +deleted (with|by) ",
                "audit",
                "list"
            );

            await cluster.KubectlAsync("create", "namespace", Namespace);
            await AssertCliAsync(cluster, 1, "lost-topic=orders", "reconcile", "--wait", "--timeout=10m");
            await AssertCliAsync(cluster, 0, "orders", "operations", "approve", "kafkatopic/orders", "-n", Namespace);
            await WaitForAlertsAsync(cluster, prometheus, count: 0);
            await WaitForStatusAsync(cluster, 0, "nothing needs attention");

            await cluster.KubectlAsync(
                "scale",
                "statefulsets",
                "--replicas=0",
                "-n",
                HelmRelease.Namespace,
                "gitopskafka-reconciler",
                "gitopskafka-worker"
            );
            await WaitForStatusAsync(cluster, 1, "ReconcilerNotRunning.*WorkerNotRunning");
        });
    }

    private static async Task InstallAsync(EmptyCluster cluster)
    {
        await cluster.KubectlAsync("create", "namespace", Namespace);
        (await cluster.Nodes.Kubectl.ApplyAsync(PodMonitorJobs.Crd, None)).EnsureSuccess();
        await cluster.PushAsync("shop.yaml", Manifests);
        await cluster.Helm.InstallAsync(
            $"source.url={cluster.Repository.GitUrl}",
            "monitoring.podMonitor.enabled=true",
            "networkPolicy.metricsFrom[0].ipBlock.cidr=10.244.0.0/15",
            "events.cluster.replicas=1,reconciler.replicas=1,worker.replicas=1,webhook.replicas=1",
            // The volumes are on the disk of this machine, whose usage must not be a finding.
            "settings.HealthChecks__MaxDiskUsage=1"
        );
        await cluster.WaitForReadyAsync("kafkatopic/orders", Namespace, timeout: TimeSpan.FromMinutes(10));
    }

    private static async Task<PrometheusServer> StartPrometheusAsync(EmptyCluster cluster)
    {
        var configuration = new JsonObject
        {
            ["global"] = new JsonObject { ["scrape_interval"] = "10s", ["evaluation_interval"] = "10s" },
            ["rule_files"] = new JsonArray(Path.Combine(Checkout.Root, "manifests", "monitoring", "rules.yaml")),
            ["scrape_configs"] = await PodMonitorJobs.CreateAsync(cluster),
        };
        return await PrometheusServer.StartAsync(configuration, None);
    }

    private static async Task WaitForAlertsAsync(EmptyCluster cluster, PrometheusServer prometheus, int count)
    {
        await cluster.WaitUntilAsync(
            async () => (await prometheus.QueryAsync(Alerts)).Count == count,
            $"{count} alerts"
        );
        var alerts = await prometheus.QueryAsync(Alerts);
        cluster.LogStep($"{count} alerts {string.Join(' ', alerts.Select(alert => alert.Labels.ToJsonString()))}");
    }

    private static async Task WaitForStatusAsync(EmptyCluster cluster, int exitCode, string pattern)
    {
        var text = "";
        try
        {
            await cluster.WaitUntilAsync(
                async () =>
                {
                    var run = await cluster.RunCliAsync("status", "-A");
                    text = run.Output + run.Error;
                    if (
                        run.ExitCode == exitCode
                        && Regex.IsMatch(text, pattern, RegexOptions.Singleline, TimeSpan.FromSeconds(5))
                    )
                        return true;
                    // Each start of the CLI takes CPU time away from the pods.
                    await Task.Delay(TimeSpan.FromSeconds(3), None);
                    return false;
                },
                $"status to print {pattern}"
            );
        }
        finally
        {
            cluster.LogStep($"status -A\n{text}");
        }
    }

    private static async Task AssertCliAsync(
        EmptyCluster cluster,
        int exitCode,
        string pattern,
        params string[] arguments
    )
    {
        var run = await cluster.RunCliAsync(arguments);
        cluster.LogStep($"{string.Join(' ', arguments)}\n{run.Output}{run.Error}");
        Assert.Equal(exitCode, run.ExitCode);
        Assert.Matches(pattern, run.Output);
    }
}
