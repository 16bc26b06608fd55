using System.Net;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Tests.Simulation.Generated;

namespace GitOpsKafka.Tests.Simulation.Operations;

public sealed class ResizeTests
{
    private const string Small = "requests: {cpu: 500m, memory: 2Gi}";
    private const string Large = "requests: {cpu: 2, memory: 2Gi}";

    [Theory]
    [InlineData(Small, Large, "CPU request 2")]
    [InlineData(Small + ", limits: {cpu: 2}", Small + ", limits: {cpu: 3}", "CPU request 500m and limit 3")]
    [InlineData(
        "limits: {cpu: 1, memory: 2Gi}",
        "limits: {cpu: 1500m, memory: 2Gi}",
        "CPU request 1500m and limit 1500m"
    )]
    [InlineData(Small, "requests: {cpu: 2, memory: 3Gi}", null)]
    [InlineData(Small, Small + ", limits: {cpu: 3}", null)]
    [InlineData("requests: {memory: 2Gi}", Small, null)]
    [InlineData(Small + ", limits: {cpu: 3}", Small, null)]
    [InlineData(Small + ", limits: {cpu: 2, memory: 2Gi}", Large + ", limits: {cpu: 2, memory: 2Gi}", null)]
    [InlineData("", "requests: {cpu: 1}", null)]
    public async Task Both_plans_predict_whether_the_brokers_restart(string before, string after, string? cpu)
    {
        var offline = await PlanCheckout.PlanAgainstBaseAsync(
            OperatedCluster.FilesOf(Spec(before)),
            OperatedCluster.FilesOf(Spec(after))
        );

        OperatedCluster.Run(Spec(before), async cluster =>
        {
            var pods = cluster.UidsOf(ResourceType.Pods);
            var live = await cluster.PlanAsync(Spec(after));
            await cluster.ApplyAsync(Spec(after));

            string[] expected = cpu is null
                ? []
                :
                [
                    $"resize orders-brokers-0, orders-brokers-1, orders-brokers-2 to {cpu} without a restart, "
                        + "if Kubernetes can do so in place",
                ];
            Assert.All([live.Plan, offline!.Plan], plan =>
            {
                var change = Assert.Single(plan.Changes);
                Assert.Equal(cpu is null ? RiskClass.Restart : RiskClass.Safe, change.Risk);
                Assert.Equal(
                    expected,
                    change.Effects.OfType<ClusterEffect.ResizeNodes>().Select(resize => resize.Describe())
                );
            });
            Assert.Equal(cpu is null ? 3 : 0, pods.Except(cluster.UidsOf(ResourceType.Pods)).Count());
        });
    }

    [Fact]
    public void Controllers_pools_and_pods_with_plugins_are_resized_and_a_revert_restores_them()
    {
        static string All(string resources) =>
            $$"""
                controllers: {replicas: 3, resources: { {{resources}} } },
                brokers: {replicas: 3, resources: { {{resources}} } },
                brokerPools: [{name: fast, firstId: 100, replicas: 1, storage: {ephemeral: true},
                    resources: { {{resources}} } }],
                pluginImages: [{name: audit, image: "audit:1", path: /plugin}]
                """;

        OperatedCluster.Run(All(Small), async cluster =>
        {
            var pods = cluster.UidsOf(ResourceType.Pods);

            await cluster.ApplyAsync(All(Large));
            Assert.Equal(Enumerable.Repeat("2", 7), cluster.All(ResourceType.Pods).Select(CpuOf));
            await cluster.ApplyAsync(All(Small));

            Assert.Equal(Enumerable.Repeat("500m", 7), cluster.All(ResourceType.Pods).Select(CpuOf));
            Assert.Equal(pods, cluster.UidsOf(ResourceType.Pods));
        });
    }

    [Theory]
    [InlineData("Invalid", 0, 1)]
    [InlineData("Infeasible", 0, 1)]
    [InlineData("Deferred", 2, 4)]
    public void Only_the_pod_that_cannot_be_resized_restarts(string cause, int minMinutes, int maxMinutes) =>
        OperatedCluster.Run(Spec(Small), async cluster =>
        {
            var (pods, stuck) = (cluster.UidsOf(ResourceType.Pods), cluster.Pod("brokers-1")!.Uid);
            var invalid = new KubernetesApiException(HttpStatusCode.UnprocessableEntity, cause, cause);
            if (cause == "Invalid")
                cluster.Kubernetes.Verbs.FindResizeDenial = pod => pod.Uid == stuck ? invalid : null;
            else
                cluster.Platform.Environment.Nodes.Kubelet.FindResizeObstacle = pod => pod.Uid == stuck ? cause : null;
            var start = cluster.Platform.Elapsed;

            await cluster.PushAsync(Spec(Large));
            await cluster.WaitUntilAsync(() => cluster.Pod("brokers-1")?.Uid != stuck);
            Assert.InRange((cluster.Platform.Elapsed - start).TotalMinutes, minMinutes, maxMinutes);
            await cluster.AssertConvergesAsync();

            Assert.Equal([stuck], pods.Except(cluster.UidsOf(ResourceType.Pods)));
            Assert.Equal(["2", "2", "2"], BrokerCpus(cluster));
            Assert.Contains(cluster.All(ResourceType.Events), warning =>
                warning.Json.Text("reason") == "ResizeFailed" && warning.Json.Text("message")!.Contains(cause)
            );
        });

    [Theory]
    [InlineData(true, "500m")]
    [InlineData(false, "2")]
    public void Forbidden_resize_restarts_no_node_and_ends_with_a_revert_or_a_retry(bool isReverted, string cpu) =>
        OperatedCluster.Run(Spec(Small), async cluster =>
        {
            var (pods, stuck) = (cluster.UidsOf(ResourceType.Pods), cluster.Pod("brokers-1")!.Uid);
            var quota = new KubernetesApiException(HttpStatusCode.Forbidden, "Forbidden", "exceeded quota");
            cluster.Kubernetes.Verbs.FindResizeDenial = pod => pod.Uid == stuck ? quota : null;

            await cluster.PushAsync(Spec(Large));
            await cluster.WaitUntilAsync(() => cluster.Live.IsConditionTrue("Stalled"));
            Assert.Contains(quota.Message, cluster.Status);
            if (isReverted)
                await cluster.PushAsync(Spec(Small));
            else
                cluster.Kubernetes.Verbs.FindResizeDenial = _ => null;
            await cluster.AssertConvergesAsync();

            Assert.Equal([cpu, cpu, cpu], BrokerCpus(cluster));
            Assert.Equal(pods, cluster.UidsOf(ResourceType.Pods));
        });

    [Fact]
    public void Commit_is_applied_only_after_the_kubelet_has_resized_although_the_worker_is_replaced() =>
        OperatedCluster.Run(Spec(Small), async cluster =>
        {
            var (pods, kubelet) = (cluster.UidsOf(ResourceType.Pods), cluster.Platform.Environment.Nodes.Kubelet);
            var applied = cluster.Platform.Events.OfType<PlatformEvent.ChangeApplied>().Count();
            kubelet.FindResizeObstacle = _ => "Deferred";

            await cluster.PushAsync(Spec(Large));
            await cluster.WaitUntilAsync(() => cluster.Status.Contains("the kubelet to resize orders-brokers-0"));
            cluster.Platform.Kill("worker");
            await cluster.WaitAsync(1);
            Assert.False(cluster.Live.IsConditionTrue("Ready"));
            Assert.Equal(applied, cluster.Platform.Events.OfType<PlatformEvent.ChangeApplied>().Count());
            kubelet.FindResizeObstacle = _ => null;
            kubelet.Reconcile();
            await cluster.AssertConvergesAsync();

            Assert.Equal(["2", "2", "2"], BrokerCpus(cluster));
            Assert.Equal(pods, cluster.UidsOf(ResourceType.Pods));
        });

    [Fact]
    public void Revert_of_a_CPU_that_fits_nowhere_restarts_only_the_pod_that_is_down() =>
        OperatedCluster.Run(Spec(Small), async cluster =>
        {
            var (pods, nodes) = (cluster.UidsOf(ResourceType.Pods), cluster.Platform.Environment.Nodes);
            nodes.Kubelet.FindResizeObstacle = _ => "Infeasible";
            nodes.StartOnly(pod => CpuOf(pod) != "2");

            await cluster.PushAsync(Spec(Large));
            await cluster.WaitAsync(3);
            await cluster.ApplyAsync(Spec(Small));

            Assert.Single(pods.Except(cluster.UidsOf(ResourceType.Pods)));
            Assert.Equal(["500m", "500m", "500m"], BrokerCpus(cluster));
            Assert.DoesNotContain(cluster.All(ResourceType.Pods), pod => pod.IsConditionTrue("PodResizePending"));
        });

    [Theory]
    [InlineData(MetadataKeys.Paused, "true", "500m 500m 500m")]
    [InlineData(MetadataKeys.Hold, "orders-brokers-1", "2 500m 2")]
    public void Pause_and_hold_delay_the_resize(string annotation, string value, string cpus) =>
        OperatedCluster.Run(Spec(Small), async cluster =>
        {
            var pods = cluster.UidsOf(ResourceType.Pods);
            await cluster.AnnotateAsync(annotation, value);

            await cluster.PushAsync(Spec(Large));
            await cluster.WaitAsync(20);
            Assert.Equal(cpus, string.Join(' ', BrokerCpus(cluster)));
            Assert.Contains("must be resized", cluster.Status);
            await cluster.AnnotateAsync(annotation, value == "true" ? "false" : "orders-controllers-0");
            await cluster.AssertConvergesAsync();

            Assert.Equal(["2", "2", "2"], BrokerCpus(cluster));
            Assert.Equal(pods, cluster.UidsOf(ResourceType.Pods));
        });

    [Fact]
    public void Suspension_holds_a_resize_that_has_begun_to_wait() => OperatedCluster.Run(Spec(Small), async cluster =>
        {
            await cluster.AnnotateAsync(MetadataKeys.Paused, "true");
            await cluster.PushAsync(Spec(Large));
            await cluster.WaitUntilAsync(() => cluster.Status.Contains("must be resized"));

            await cluster.SuspendAsync(isSource: false, isSuspended: true);
            await cluster.AnnotateAsync(MetadataKeys.Paused, "false");
            await cluster.WaitAsync(5);
            Assert.Equal(["500m", "500m", "500m"], BrokerCpus(cluster));
            await cluster.SuspendAsync(isSource: false, isSuspended: false);
            await cluster.AssertConvergesAsync();

            Assert.Equal(["2", "2", "2"], BrokerCpus(cluster));
        });

    [Fact]
    public void CPU_does_not_cancel_a_restart_that_an_earlier_commit_requires() =>
        OperatedCluster.Run(Spec(Small), async cluster =>
        {
            var pods = cluster.UidsOf(ResourceType.Pods);
            await cluster.AnnotateAsync(MetadataKeys.Paused, "true");
            foreach (var (cpu, memory) in new[] { ("1", "2Gi"), ("1", "3Gi"), ("2", "3Gi") })
            {
                await cluster.PushAsync(Spec($"requests: {{cpu: {cpu}, memory: {memory}}}"));
                await cluster.WaitAsync(2);
            }

            await cluster.AnnotateAsync(MetadataKeys.Paused, "false");
            await cluster.AssertConvergesAsync();

            Assert.Equal(3, pods.Except(cluster.UidsOf(ResourceType.Pods)).Count());
        });

    private static string Spec(string resources) =>
        $"controllers: {{replicas: 3}}, brokers: {{replicas: 3, resources: {{{resources}}} }}";

    private static IEnumerable<string?> BrokerCpus(OperatedCluster cluster) =>
        Enumerable.Range(0, 3).Select(ordinal => CpuOf(cluster.Pod($"brokers-{ordinal}")!));

    private static string? CpuOf(KubeObject pod) =>
        pod.Status.Containers.FirstOrDefault().At("resources", "requests", "cpu")?.GetString();
}
