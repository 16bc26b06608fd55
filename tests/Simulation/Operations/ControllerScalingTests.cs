using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Tests.Support.Generated.Model;

namespace GitOpsKafka.Tests.Simulation.Operations;

public sealed class ControllerScalingTests
{
    private const string Storage = "storage: {volumes: [{id: 0, size: 10Gi}]}";

    [Fact]
    public void Brokers_restart_only_if_a_majority_could_lack_all_controllers_that_they_know() =>
        OperatedCluster.Run(Spec(3), async cluster =>
        {
            await cluster.ApplyAsync(Spec(5));
            Assert.Empty(RestartedPods(cluster));

            await cluster.PushAsync(Spec(7));
            await cluster.WaitUntilAsync(() => cluster.Pod("controllers-6") is not null);
            cluster.Platform.Kill("worker");
            await cluster.AssertConvergesAsync();
            await cluster.ApplyAsync(Spec(3));

            Assert.Equal(
                cluster.NamesOf(ResourceType.Pods, "orders").Where(name => !name.Contains("controllers")),
                RestartedPods(cluster)
            );
            Assert.Empty(cluster.Kafka.UnavailableWrites);
        });

    [Theory]
    [InlineData(3)]
    [SoakData(5)]
    public void Single_controller_grows_and_restarts_after_the_brokers(int count) =>
        OperatedCluster.Run(Spec(1), async cluster =>
        {
            await cluster.ApplyAsync(Spec(count));

            Assert.Equal(count - 1, CountAddedVoters(cluster));
            string[] brokers = cluster.NamesOf(ResourceType.Pods, "brokers");
            Assert.Equal([.. brokers, "orders-controllers-0"], RestartedPods(cluster));
            Assert.EndsWith("controllers-0", cluster.Platform.Writes.Last(IsRestart).Target);
            Assert.Empty(cluster.Kafka.UnavailableWrites);
        });

    [Fact]
    public void New_controllers_do_not_start_before_the_marker_exists() => OperatedCluster.Run(Spec(1), async cluster =>
        {
            var configMap = cluster.Find(ResourceType.ConfigMaps, "orders-controllers-config")!;
            await cluster.SuspendAsync(isSource: false, isSuspended: true);
            await cluster.PushAsync(Spec(3));
            await cluster.Kubernetes.DeleteAsync(configMap.Key, configMap.Uid, default);

            await cluster.SuspendAsync(isSource: false, isSuspended: false);

            await cluster.WaitUntilAsync(() => cluster.Live.At("status", "voters").Items().Count() == 3);
            Assert.Equal(2, CountAddedVoters(cluster));
        });

    [Fact]
    public void Quorum_shrinks_to_one_although_a_controller_is_down() => OperatedCluster.Run(Spec(3), async cluster =>
        {
            cluster.Platform.Environment.Nodes.StartOnly(pod => pod.Key.Name != "orders-controllers-1", "no memory");
            var pod = cluster.Pod("controllers-1")!;
            await cluster.Kubernetes.DeleteAsync(pod.Key, pod.Uid, default);
            await cluster.WaitAsync(minutes: 1);

            await cluster.ApplyAsync(Spec(1));

            Assert.Equal(["orders-controllers-0"], cluster.NamesOf(ResourceType.Pods, "controllers"));
        });

    [Fact]
    public void Cluster_that_is_recreated_during_its_growth_has_the_marker_before_any_controller() =>
        OperatedCluster.Run(Spec(1), async cluster =>
        {
            await cluster.WaitAsync(minutes: 1);
            await cluster.ApplyAsync(Spec(3));
            var (uid, start) = (cluster.Live.Uid, cluster.Platform.Writes.Count);

            await cluster.Platform.CauseAsync(new Incident.ResourceDeleted(OperatedCluster.Key));
            await cluster.WaitUntilAsync(() =>
                cluster.Find(ResourceKinds.Clusters, "orders") is { } live
                && live.Uid != uid
                && live.IsConditionTrue("Ready")
            );

            var writes = cluster.Platform.Writes.Skip(start).Where(write => write.HadEffect);
            var before = writes.TakeWhile(write =>
                write is not { Verb: "create", Target: "kubernetes/StatefulSet/streaming/orders-controllers" }
            );
            Assert.Equal(
                ["create", "update"],
                before
                    .Where(write => write.Target.EndsWith("/orders-controllers-config", StringComparison.Ordinal))
                    .Select(write => write.Verb)
                    .TakeLast(2)
            );
        });

    [Fact]
    public void Single_voter_stays_alone_while_only_one_new_controller_runs() =>
        OperatedCluster.Run(Spec(1), async cluster =>
        {
            cluster.Platform.Environment.Nodes.StartOnly(pod => pod.Key.Name != "orders-controllers-2", "no memory");

            await cluster.PushAsync(Spec(3));
            await cluster.WaitAsync(minutes: 3);

            Assert.Equal(0, CountAddedVoters(cluster));
            Assert.Empty(RestartedPods(cluster));
        });

    [Fact]
    public void Upgrade_is_finalized_after_the_removal_of_controllers() =>
        OperatedCluster.Run(Spec(5, "4.2.1"), async cluster =>
        {
            await cluster.ApplyAsync(Spec(3, "4.2.1"));

            await cluster.ApplyAsync(Spec(3));

            await cluster.WaitUntilAsync(() => cluster.Live.At("status")?.Text("metadataVersion") == "4.3-IV0");
            Assert.Single(cluster.Platform.Writes, write => write.Detail == "refresh-controllers");
        });

    private static int CountAddedVoters(OperatedCluster cluster) =>
        cluster.Platform.Writes.Count(write => write is { Detail: "add-voter", HadEffect: true });

    private static bool IsRestart(PlatformWrite write) =>
        write is { Verb: "delete", HadEffect: true } && write.Target.Contains("Pod/");

    private static IEnumerable<string> RestartedPods(OperatedCluster cluster) =>
        cluster
            .Platform.Writes.Where(IsRestart)
            .Select(write => write.Target.Split('/')[^1])
            .Order(StringComparer.Ordinal);

    private static string Spec(int controllers, string version = "4.3.1") =>
        $"version: {version}, controllers: {{replicas: {controllers}, {Storage}}}, brokers: {{replicas: 3, {Storage}}}, "
        + "brokerPools: [{name: extra, firstId: 100, replicas: 1}]";
}
