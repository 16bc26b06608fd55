namespace GitOpsKafka.Tests.Simulation.Operations;

/// <summary>Tests when the download container of brokers gets the image of an upgraded GitOpsKafka.</summary>
public sealed class DownloadImageTests
{
    private const string Installed = "registry.example.com/gitopskafka:1";
    private const string Upgraded = "registry.example.com/gitopskafka:2";

    [Fact]
    public void Upgrade_restarts_no_broker_until_the_configuration_changes() =>
        RunAfterUpgrade(async cluster =>
        {
            var pods = cluster.UidsOf(ResourceType.Pods);

            // The expansion recreates the StatefulSet.
            await cluster.ApplyAsync(Spec(brokers: 4));
            await cluster.ApplyAsync(Spec(brokers: 4, size: "20Gi"));

            Assert.Empty(pods.Except(cluster.UidsOf(ResourceType.Pods)));
            Assert.Equal([Installed], ImagesOfBrokers(cluster));

            await cluster.ApplyAsync(Spec(brokers: 4, size: "20Gi") + ", config: {queued.max.requests: 600}");

            Assert.Equal([Upgraded], ImagesOfBrokers(cluster));
        });

    [Theory]
    [InlineData("other")]
    [InlineData(Upgraded)]
    public void Manual_change_of_the_image_is_replaced_with_the_image_of_the_worker(string image) =>
        RunAfterUpgrade(async cluster =>
        {
            await ApplyStatefulSetAsync(
                cluster,
                $$"""
                {"metadata": {"name": "orders-brokers", "namespace": "streaming"},
                 "spec": {"template": {"spec": {
                   "initContainers": [{"name": "gitopskafka-download", "image": "{{image}}"}] } } } }
                """
            );

            await cluster.WaitUntilAsync(() => ImagesOfBrokers(cluster) is [Upgraded]);
        });

    [Fact]
    public void Change_fails_before_any_write_until_the_image_is_known() =>
        OperatedCluster.Run(Spec(hasExporter: false), async cluster =>
        {
            long[] Generations() => [.. cluster.All(ResourceType.StatefulSets).Select(live => live.Generation)];
            var worker = new ObjectKey(ResourceType.StatefulSets, "gitopskafka", "gitopskafka-worker");
            await cluster.Kubernetes.DeleteAsync(worker, null, default);
            await cluster.WaitAsync(minutes: 1);
            var generations = Generations();

            await cluster.PushAsync(Spec());
            await cluster.WaitUntilAsync(() => cluster.Status.Contains("set Worker:Image"));

            Assert.Equal(generations, Generations());
            Assert.All(cluster.All(ResourceType.ConfigMaps), files => Assert.Null(files.At("data", "downloads.json")));

            await InstallAsync(cluster, Installed);
            await cluster.AssertConvergesAsync();

            Assert.Equal([Installed], ImagesOfBrokers(cluster));
        });

    [Fact]
    public void Pool_that_cannot_pull_the_image_of_the_worker_can_be_removed() =>
        RunAfterUpgrade(async cluster =>
        {
            const string Pool = """
                , brokerPools: [{name: fast, firstId: 100, replicas: 1,
                  storage: {reclaimPolicy: Delete, volumes: [{id: 0, size: 10Gi}]} }]
                """;
            const string Statuses = """
                [{"name": "gitopskafka-download", "state": {"waiting": {"reason": "ImagePullBackOff"}}}]
                """;
            static bool IsInPool(KubeObject pod) => pod.Key.Name.Contains("fast", StringComparison.Ordinal);
            cluster.Platform.Environment.Nodes.StartOnly(pod => !IsInPool(pod));
            await cluster.PushAsync(Spec() + Pool);
            await cluster.WaitUntilAsync(() => cluster.All(ResourceType.Pods).Any(IsInPool));
            await cluster.WaitAsync(minutes: 1);
            var stuck = cluster.All(ResourceType.Pods).Single(IsInPool);
            cluster.Kubernetes.Verbs.UpdateAsController(stuck.Key, "kubelet", "status", json =>
                json["status"]!["initContainerStatuses"] = JsonNode.Parse(Statuses)
            );
            await cluster.WaitAsync(minutes: 1);

            await cluster.PushAsync(Spec());

            await cluster.WaitUntilAsync(() =>
                cluster.NamesOf(ResourceType.StatefulSets, "fast").Length == 0 && cluster.Live.IsConditionTrue("Ready")
            );
        });

    private static void RunAfterUpgrade(Func<OperatedCluster, Task> scenario) =>
        OperatedCluster.Run(Spec(hasExporter: false), async cluster =>
        {
            await InstallAsync(cluster, Installed);
            await cluster.ApplyAsync(Spec());
            Assert.Equal([Installed], ImagesOfBrokers(cluster));
            var pods = cluster.UidsOf(ResourceType.Pods);

            await InstallAsync(cluster, Upgraded);
            await cluster.WaitAsync(minutes: 10);

            Assert.Equal(pods, cluster.UidsOf(ResourceType.Pods));
            await scenario(cluster);
        });

    private static string Spec(int brokers = 3, string size = "10Gi", bool hasExporter = true) =>
        $$"""
            controllers: {replicas: 1, storage: {volumes: [{id: 0, size: 1Gi}]} }, metrics: {jmxExporter: {{(
                hasExporter ? "true" : "false"
            )}} },
            brokers: {replicas: {{brokers}}, storage: {volumes: [{id: 0, size: {{size}} }]} }
            """;

    private static string[] ImagesOfBrokers(OperatedCluster cluster) =>
        [
            .. cluster
                .All(ResourceType.Pods)
                .Where(pod => pod.Key.Name.StartsWith("orders-brokers-", StringComparison.Ordinal))
                .Select(pod => pod.At("spec", "initContainers").Items().Single().Text("image")!)
                .Distinct(StringComparer.Ordinal),
        ];

    private static Task<KubeObject> InstallAsync(OperatedCluster cluster, string image) =>
        ApplyStatefulSetAsync(
            cluster,
            $$"""
            {"metadata": {"name": "gitopskafka-worker", "namespace": "gitopskafka"},
             "spec": {"replicas": 0, "serviceName": "gitopskafka-worker",
               "selector": {"matchLabels": {"app": "worker"} },
               "template": {"metadata": {"labels": {"app": "worker"} },
                 "spec": {"containers": [{"name": "worker", "image": "{{image}}"}] } } } }
            """
        );

    private static Task<KubeObject> ApplyStatefulSetAsync(OperatedCluster cluster, string json)
    {
        var node = JsonNode.Parse(json)!;
        node["apiVersion"] = ResourceType.StatefulSets.ApiVersion;
        node["kind"] = ResourceType.StatefulSets.Kind;
        var statefulSet = KubeObject.Of(ResourceType.StatefulSets, node);
        return cluster.Kubernetes.ApplyAsync(statefulSet, new ApplyOptions("kubectl"), default);
    }
}
