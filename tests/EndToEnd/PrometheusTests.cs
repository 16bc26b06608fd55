using k8s;

namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>Scrapes a Helm installation with a real Prometheus, as the chart's PodMonitors describe.</summary>
[Collection(EmptyClusterCollection.Name)]
[Trait("Category", "Soak")]
public sealed class PrometheusTests(ITestOutputHelper output)
{
    private const string Namespace = "streaming";

    private const string Selector = $"namespace=\"{Namespace}\",cluster=\"shop\"";

    private const string Volume = $$"""
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: backups, namespace: {{Namespace}} }
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi} } }
        """;

    private const string Backup = $$"""
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaBackup
        metadata: {name: shop, namespace: {{Namespace}} }
        spec:
          clusterRef: {name: shop}
          interval: 5s
          image: {{ProductImage.Repository}}:{{ProductImage.Tag}}
          storage: {volume: {claimName: backups} }

        """;

    private static readonly CancellationToken None = CancellationToken.None;

    private static readonly Dictionary<string, string> Variables = new(StringComparer.Ordinal)
    {
        ["namespace"] = Namespace,
        ["cluster"] = "shop",
        ["consumergroup"] = "billing",
        ["topic"] = "orders",
        ["__rate_interval"] = "5m",
    };

    [SkippableFact]
    public Task Every_dashboard_query_has_data_and_the_lag_equals_that_of_the_Kafka_tool()
    {
        var dependencies = TestDependencies.Current;
        var skipReason = dependencies.PrometheusSkipReason ?? dependencies.JmxExporterSkipReason;
        Skip.If(skipReason is not null, skipReason);
        return EmptyCluster.RunAsync(output, async cluster =>
        {
            var jar = await File.ReadAllBytesAsync(dependencies.JmxExporterJar!, None);
            await using var exporter = new FileServer(jar, cluster.Nodes.Host);
            await InstallAsync(cluster, exporter);
            await using var prometheus = await StartPrometheusAsync(cluster);
            await CauseActivityAsync(cluster);

            await AssertDashboardsHaveDataAsync(cluster, prometheus);
            await AssertLagEqualsToolAsync(cluster, prometheus);
            Assert.Empty(await prometheus.QueryAsync("{exported_namespace!=\"\"} or {exported_cluster!=\"\"}"));
            var rules = (await prometheus.GetAsync("rules"))["groups"]!.AsArray();
            Assert.All(rules.SelectMany(group => group!["rules"]!.AsArray()), rule =>
                Assert.Equal("ok", (string?)rule!["health"])
            );

            await RunToolAsync(cluster, null, "kafka-consumer-groups.sh", "--delete", "--group=billing");
            await cluster.WaitUntilAsync(
                async () => (await prometheus.QueryAsync("{consumergroup=\"billing\"}")).Count == 0,
                "the series of the deleted group to disappear",
                TimeSpan.FromMinutes(1)
            );
            Assert.Equal(1, Assert.Single(await prometheus.QueryAsync($"gitopskafka_lag_up{{{Selector}}}")).Value);
        });
    }

    private static string Cluster(FileServer exporter) =>
        $$"""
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
              config: {offsets.topic.replication.factor: 1, offsets.topic.num.partitions: 4}
              metrics:
                jmxExporter: true
                jmxExporterDownload: {url: "{{exporter.Url}}", sha256: "{{exporter.Sha256}}"}
              monitoring:
                canary: {enabled: true}
                objectives: {availability: "99.9", latencyP99: 2s}
                consumerLag: {interval: 2s}

            """;

    private static string Topic(string name, int partitions) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata: {name: {{name}}, namespace: {{Namespace}} }
            spec: {clusterRef: {name: shop}, partitions: {{partitions}}, replicationFactor: 1}

            """;

    private static async Task InstallAsync(EmptyCluster cluster, FileServer exporter)
    {
        await cluster.KubectlAsync("create", "namespace", Namespace);
        (await cluster.Nodes.Kubectl.ApplyAsync($"{PodMonitorJobs.Crd}\n---\n{Volume}", None)).EnsureSuccess();
        await cluster.PushAsync("shop.yaml", $"{Cluster(exporter)}---\n{Backup}");
        await cluster.PushAsync("orders.yaml", Topic("orders", 2));
        await cluster.Helm.InstallAsync(
            $"source.url={cluster.Repository.GitUrl}",
            "source.interval=5s",
            "monitoring.podMonitor.enabled=true",
            "networkPolicy.metricsFrom[0].ipBlock.cidr=10.244.0.0/15",
            "monitoring.podMonitor.kafka=true",
            "monitoring.dashboards.enabled=true"
        );
        var timeout = TimeSpan.FromMinutes(10);
        await cluster.WaitForReadyAsync("kafkatopic/orders", Namespace, timeout: timeout);
        await cluster.WaitForReadyAsync("kafkabackup/shop", Namespace, timeout: timeout);
        cluster.LogStep("the topic and the backup are ready");
    }

    private static async Task<PrometheusServer> StartPrometheusAsync(EmptyCluster cluster)
    {
        var configuration = new JsonObject
        {
            ["global"] = new JsonObject { ["scrape_interval"] = "10s", ["evaluation_interval"] = "10s" },
            ["rule_files"] = new JsonArray(Path.Combine(Checkout.Root, "manifests", "monitoring", "rules.yaml")),
            ["scrape_configs"] = await PodMonitorJobs.CreateAsync(cluster),
        };
        cluster.Output.WriteLine(configuration.ToJsonString());
        return await PrometheusServer.StartAsync(configuration, None);
    }

    /// <summary>Produces records, leaves a group behind, applies a change and violates a rule.</summary>
    private static async Task CauseActivityAsync(EmptyCluster cluster)
    {
        await ProduceAsync(cluster);
        await RunToolAsync(
            cluster,
            null,
            "kafka-console-consumer.sh",
            "--topic=orders",
            "--group=billing",
            "--from-beginning",
            "--max-messages=40"
        );
        await ProduceAsync(cluster);
        foreach (var name in new[] { "payments", "refunds" })
        {
            await cluster.PushAsync($"{name}.yaml", Topic(name, 1));
            await cluster.WaitForReadyAsync($"kafkatopic/{name}", Namespace);
        }

        cluster.LogStep("the group has lag");
    }

    private static Task<string> ProduceAsync(EmptyCluster cluster) =>
        RunToolAsync(
            cluster,
            string.Concat(Enumerable.Range(0, 100).Select(number => $"{number}\torder\n")),
            "kafka-console-producer.sh",
            "--topic=orders",
            "--property=parse.key=true"
        );

    private static async Task AssertDashboardsHaveDataAsync(EmptyCluster cluster, PrometheusServer prometheus)
    {
        var maps = await cluster.Kubernetes.CoreV1.ListConfigMapForAllNamespacesAsync(
            labelSelector: "grafana_dashboard=1"
        );
        var dashboards = maps.Items.Select(map => new GrafanaDashboard(map.Data.Values.Single())).ToList();
        Assert.Equal(Directory.GetFiles(GrafanaDashboard.Folder, "*.json").Length, dashboards.Count);
        var queries = dashboards.SelectMany(QueriesOf).ToList();
        var pending = queries.ToList();
        try
        {
            await cluster.WaitUntilAsync(
                async () =>
                {
                    // A rate needs a counter that grows between two scrapes.
                    await ViolateRuleAsync(cluster);
                    foreach (var query in pending.ToList())
                    {
                        if ((await prometheus.QueryAsync(query)).Exists(series => double.IsFinite(series.Value)))
                            pending.Remove(query);
                    }

                    return pending.Count == 0;
                },
                "data for every dashboard query",
                TimeSpan.FromMinutes(3)
            );
        }
        finally
        {
            cluster.LogStep($"{queries.Count - pending.Count} of {queries.Count} queries have data");
            pending.ForEach(cluster.Output.WriteLine);
            foreach (var target in (await prometheus.GetAsync("targets"))["activeTargets"]!.AsArray())
                cluster.Output.WriteLine($"{target!["labels"]!["pod"]}: {target["health"]} {target["lastError"]}");
        }

        foreach (var annotation in dashboards.SelectMany(dashboard => dashboard.AnnotationQueries))
            Assert.Empty(await prometheus.QueryAsync(GrafanaDashboard.Interpolate(annotation, Variables)));
    }

    /// <summary>Returns the queries of the panels, and one for each variable that checks its value.</summary>
    private static IEnumerable<string> QueriesOf(GrafanaDashboard dashboard)
    {
        var variables = dashboard.VariableQueries.Select(variable =>
            $"count by ({variable.Label}) ({variable.Selector}) "
            + $"and label_replace(vector(1), \"{variable.Label}\", \"${variable.Name}\", \"\", \"\")"
        );
        var panels = dashboard.PanelQueries.Select(panel => panel.Query);

        // The GitSource is in the namespace of the release, so a variable that permits All has that value.
        var values = new Dictionary<string, string>(Variables, StringComparer.Ordinal);
        foreach (var variable in dashboard.Variables.Where(variable => variable["allValue"] is not null))
            values[variable["name"]!.ToString()] = variable["allValue"]!.ToString();
        return
        [
            .. variables.Select(query => GrafanaDashboard.Interpolate(query, Variables)),
            .. panels.Select(query => GrafanaDashboard.Interpolate(query, values)),
        ];
    }

    private static async Task ViolateRuleAsync(EmptyCluster cluster)
    {
        var topic = Topic("invalid", 1).Replace("Factor: 1", "Factor: 7", StringComparison.Ordinal);
        Assert.NotEqual(0, (await cluster.Nodes.Kubectl.ApplyAsync(topic, None)).ExitCode);
        await Task.Delay(TimeSpan.FromSeconds(3), None);
    }

    private static async Task AssertLagEqualsToolAsync(EmptyCluster cluster, PrometheusServer prometheus)
    {
        var table = await RunToolAsync(cluster, null, "kafka-consumer-groups.sh", "--describe", "--group=billing");
        var expected = ConsumerGroupsTool.Parse(table).ToDictionary(row => $"{row.Partition}", row => (double)row.Lag!);
        cluster.Output.WriteLine(table);

        var series = await prometheus.QueryAsync($"kafka_consumergroup_lag{{{Selector},consumergroup=\"billing\"}}");

        Assert.Equal(160, expected.Values.Sum());
        Assert.Equal(expected, series.ToDictionary(each => each.Labels["partition"]!.ToString(), each => each.Value));
    }

    private static Task<string> RunToolAsync(
        EmptyCluster cluster,
        string? input,
        string tool,
        params string[] arguments
    ) =>
        cluster
            .PodsIn(Namespace)
            .RunKafkaToolAsync("shop-brokers-0", input, tool, ["--bootstrap-server=shop-bootstrap:9092", .. arguments]);
}
