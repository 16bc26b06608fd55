using System.Text.RegularExpressions;
using k8s;
using k8s.Models;
using YamlDotNet.Serialization;

namespace GitOpsKafka.Tests.Integration;

/// <summary>Tests the examples in <c>manifests/autoscaling</c> without pods.</summary>
public sealed class AutoscalerExampleTests
{
    /// <summary>No worker runs, so the test writes the fields of the status that the scale subresource reads.</summary>
    private const string Targets = """
        apiVersion: v1
        kind: Namespace
        metadata: {name: streaming}
        ---
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaCluster
        metadata: {name: orders, namespace: streaming}
        spec:
          version: 4.3.1
          controllers: {storage: {ephemeral: true}}
          brokers: {storage: {ephemeral: true}}
          internalTls: false
          authorization: {type: none}
          listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none}}]
        ---
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaConnect
        metadata: {name: shop, namespace: streaming}
        spec: {clusterRef: {name: orders}}
        """;

    private static readonly string Folder = Path.Combine(Checkout.Root, "manifests", "autoscaling");

    private static readonly CancellationToken None = CancellationToken.None;

    [Theory]
    [InlineData("brokers")]
    [InlineData("connect")]
    public void Keda_example_is_equivalent_to_the_autoscaler_with_the_adapter(string example)
    {
        var autoscaler = Read($"hpa-{example}.yaml")["spec"]!;
        var keda = Read($"keda-{example}.yaml")["spec"]!;
        var metrics = autoscaler["metrics"]!.AsArray().Select(metric => metric!["external"]!).ToList();
        var triggers = keda["triggers"]!.AsArray().Select(trigger => trigger!["metadata"]!).ToList();

        Assert.Equal($"{autoscaler["scaleTargetRef"]}", $"{keda["scaleTargetRef"]}");
        Assert.Equal($"{autoscaler["minReplicas"]}", $"{keda["minReplicaCount"]}");
        Assert.Equal($"{autoscaler["maxReplicas"]}", $"{keda["maxReplicaCount"]}");
        Assert.Equal($"{autoscaler["behavior"]}", $"{keda["advanced"]!["horizontalPodAutoscalerConfig"]!["behavior"]}");
        Assert.Equal(metrics.Select(AdapterQuery), triggers.Select(trigger => Compact($"{trigger["query"]}")));
        Assert.Equal(
            metrics.Select(metric => Quantity(metric["target"]!["averageValue"])),
            triggers.Select(trigger => Quantity(trigger["threshold"]))
        );
        Assert.All(triggers, trigger => Assert.Equal("false", $"{trigger["ignoreNullValues"]}"));
    }

    /// <summary>The reference is generated from the code, and other tests query the series of the dashboard.</summary>
    [Fact]
    public void Examples_use_only_exported_metrics()
    {
        var known =
            File.ReadAllText(Path.Combine(Checkout.Root, "docs", "reference", "metrics.md"))
            + File.ReadAllText(Path.Combine(GrafanaDashboard.Folder, "gitopskafka-brokers.json"));
        var names = KedaQueries().SelectMany(query => Regex.Matches(query, @"\w+(?=\{)")).ToList();

        Assert.NotEmpty(names);
        Assert.All(names, name => Assert.Matches($@"\b{name.Value}\b", known));
    }

    [SkippableFact]
    public async Task Queries_ignore_duplicate_series_and_report_no_disk_usage_while_a_node_is_down()
    {
        var dependencies = TestDependencies.Current;
        Skip.If(dependencies.PrometheusSkipReason is not null, dependencies.PrometheusSkipReason);
        const string Orders = "namespace=\"streaming\",cluster=\"orders\"";
        const string Archive = $"{Orders},consumergroup=\"connect-archive\"";
        var queries = KedaQueries();
        using var folder = new TempFolder("autoscaling");
        await File.WriteAllTextAsync(
            folder.File("test.yaml"),
            $$"""
            tests:
              - interval: 1m
                input_series:
                  - {series: 'kafka_server_brokertopicmetrics_bytesin_total{ {{Orders}},pod="0"}', values: 0+600x10}
                  - {series: 'kafka_server_brokertopicmetrics_bytesin_total{ {{Orders}},pod="1"}', values: 0+1200x10}
                  - {series: 'gitopskafka_cluster_disk_used_ratio{ {{Orders}},node="0",pod="0"}', values: 0.5+0x10}
                  - {series: 'gitopskafka_cluster_disk_used_ratio{ {{Orders}},node="0",pod="1"}', values: 0.5+0x10}
                  - {series: 'gitopskafka_cluster_disk_used_ratio{ {{Orders}},node="1",pod="0"}', values: 0.25+0x10}
                  - {series: 'gitopskafka_cluster_nodes{ {{Orders}},state="unready"}', values: 0+0x9 1}
                  - {series: 'kafka_consumergroup_lag_sum{ {{Archive}},topic="sales",pod="0"}', values: 70+0x10}
                  - {series: 'kafka_consumergroup_lag_sum{ {{Archive}},topic="sales",pod="1"}', values: 70+0x10}
                  - {series: 'kafka_consumergroup_lag_sum{ {{Archive}},topic="clicks",pod="0"}', values: 5+0x10}
                promql_expr_test:
                  - {expr: '{{queries[0]}}', eval_time: 9m, exp_samples: [{labels: '{}', value: 30}]}
                  - {expr: '{{queries[1]}}', eval_time: 9m, exp_samples: [{labels: '{}', value: 0.75}]}
                  - {expr: '{{queries[1]}}', eval_time: 10m, exp_samples: []}
                  - {expr: '{{queries[2]}}', eval_time: 9m, exp_samples: [{labels: '{}', value: 75}]}
            """
        );

        var run = await ToolRun.RunAsync(
            dependencies.Promtool!,
            ["test", "rules", folder.File("test.yaml")],
            None,
            ToolRun.GoEnvironment
        );

        Assert.True(run.ExitCode == 0, run.Output + run.Error);
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Kubernetes_scales_brokers_and_Connect_workers_with_the_examples()
    {
        var dependencies = TestDependencies.Current;
        Skip.If(dependencies.ControllersSkipReason is not null, dependencies.ControllersSkipReason);
        await using var plane = await ControlPlane.StartAsync(None, dependencies);
        using var client = plane.CreateClient();
        var kubectl = plane.Kubectl;
        await kubectl.GetAsync(None, "apply", "--server-side", "-f", Path.Combine(Checkout.Root, "manifests", "crds"));
        await kubectl.WaitForCrdsAsync(None);
        (
            await kubectl.RunAsync(Targets, None, "apply", "--server-side", "--field-manager=gitopskafka", "-f", "-")
        ).EnsureSuccess();
        await SetStatusAsync(client, "kafkaclusters", "orders", replicas: 3);
        await SetStatusAsync(client, "kafkaconnects", "shop", replicas: 1);
        await using var metrics = await ExternalMetricsApi.StartAsync(kubectl);
        metrics.Set("kafka_bytes_in_per_second", "70M");
        metrics.Set("kafka_disks_used", "2.8");
        metrics.Set("kafka_consumer_lag", "190k");

        foreach (var file in Directory.GetFiles(Folder, "hpa-*.yaml"))
        {
            var immediate = Regex.Replace(await File.ReadAllTextAsync(file), @"(?<=WindowSeconds: )\d+", "0");
            (await kubectl.ApplyAsync(immediate, None)).EnsureSuccess();
        }

        await WaitForAsync("kafkacluster/orders", "{.spec.brokers.replicas}", "5");
        await WaitForAsync("kafkaconnect/shop", "{.spec.replicas}", "4");
        // The API server records no field manager for these writes, and the planner must adopt the number anyway.
        var live = await kubectl.GetAsync(
            None,
            "get",
            "--raw",
            "/apis/gitopskafka.io/v1alpha1/namespaces/streaming/kafkaclusters/orders"
        );
        var type = ResourceKinds.Get("KafkaCluster").Type;
        var manifest = JsonNode.Parse(live)!;
        manifest["spec"]!["brokers"]!.AsObject().Remove("replicas");
        var desired = DesiredResource.FromManifest(KubeObject.Of(type, manifest.AsObject()));
        var scaled = Autoscaling.AdoptLiveReplicas(desired, KubeObject.Of(type, JsonNode.Parse(live)!.AsObject()));
        Assert.Equal(5, scaled.ExternalReplicas);

        Task WaitForAsync(string resource, string path, string value) =>
            Eventually.TrueAsync(
                async () => await kubectl.GetAsync(None, "get", "-nstreaming", resource, $"-ojsonpath={path}") == value,
                $"{path} of {resource} to be {value}",
                TimeSpan.FromMinutes(2)
            );
    }

    private static Task<object> SetStatusAsync(Kubernetes client, string plural, string name, int replicas) =>
        client.CustomObjects.PatchNamespacedCustomObjectStatusAsync(
            new V1Patch(
                $$"""{"status": {"replicas": {{replicas}}, "selector": "gitopskafka.io/cluster={{name}}"} }""",
                V1Patch.PatchType.MergePatch
            ),
            "gitopskafka.io",
            "v1alpha1",
            "streaming",
            plural,
            name
        );

    /// <summary>Returns the query that prometheus-adapter sends for a metric of an autoscaler.</summary>
    private static string AdapterQuery(JsonNode external)
    {
        var metric = external["metric"]!;
        var rule = Read("prometheus-adapter.yaml")["rules"]!["external"]!
            .AsArray()
            .Single(candidate => $"{candidate!["name"]!["as"]}" == $"{metric["name"]}")!;
        var matchers = metric["selector"]!["matchLabels"]!
            .AsObject()
            .Select(label => $"{label.Key}=\"{label.Value}\"")
            .Prepend("namespace=\"streaming\"");
        return Compact($"{rule["metricsQuery"]}".Replace("<<.LabelMatchers>>", string.Join(',', matchers)));
    }

    private static List<string> KedaQueries() =>
        [
            .. from file in Directory.GetFiles(Folder, "keda-*.yaml").Order(StringComparer.Ordinal)
            from trigger in Read(file)["spec"]!["triggers"]!.AsArray()
            select $"{trigger!["metadata"]!["query"]}",
        ];

    private static string Compact(string query) => Regex.Replace(query, @"\s+", " ");

    private static decimal Quantity(JsonNode? text) => new ResourceQuantity($"{text}").ToDecimal();

    /// <summary>Reads a YAML file. Every scalar becomes a string.</summary>
    private static JsonNode Read(string file)
    {
        var yaml = new Deserializer().Deserialize<object>(File.ReadAllText(Path.Combine(Folder, file)));
        return JsonNode.Parse(new SerializerBuilder().JsonCompatible().Build().Serialize(yaml))!;
    }
}
