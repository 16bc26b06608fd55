using static GitOpsKafka.Tests.Unit.Simulation.Kubernetes.Manifests;

namespace GitOpsKafka.Tests.Unit.Simulation.Nodes;

public sealed class StatefulSetTests
{
    private readonly SimulatedPlatform _platform = new();

    [Fact]
    public void Parallel_pods_start_together_and_become_ready_after_the_startup_time() =>
        _platform.Run(async () =>
        {
            await _platform.ApplyAsync(Brokers());
            await _platform.WaitAsync(9.9);
            Assert.Equal(
                ["0:4.2.1:starting", "1:4.2.1:starting", "2:4.2.1:starting"],
                await _platform.DescribePodsAsync()
            );

            await _platform.WaitAsync(0.2);
            Assert.Equal(["0:4.2.1:ready", "1:4.2.1:ready", "2:4.2.1:ready"], await _platform.DescribePodsAsync());

            var status = (await _platform.GetStatefulSetAsync()).At("status")!.Value;
            Assert.Equal(3, status.GetProperty("readyReplicas").GetInt32());
            Assert.Equal(3, status.GetProperty("updatedReplicas").GetInt32());
            Assert.Equal(1, status.GetProperty("observedGeneration").GetInt64());
        });

    [Fact]
    public void OnDelete_strategy_updates_only_deleted_pods() =>
        _platform.Run(async () =>
        {
            await _platform.ApplyAsync(Brokers());
            await _platform.WaitAsync(20);
            await _platform.ApplyAsync(Brokers(image: "apache/kafka:4.3.1"));
            await _platform.WaitAsync(60);
            Assert.Equal(["0:4.2.1:ready", "1:4.2.1:ready", "2:4.2.1:ready"], await _platform.DescribePodsAsync());

            await _platform.DeletePodAsync("orders-brokers-1");
            Assert.Equal(["0:4.2.1:ready", "1:4.2.1:stopping", "2:4.2.1:ready"], await _platform.DescribePodsAsync());
            await _platform.WaitAsync(20);

            Assert.Equal(["0:4.2.1:ready", "1:4.3.1:ready", "2:4.2.1:ready"], await _platform.DescribePodsAsync());
            var status = (await _platform.GetStatefulSetAsync()).At("status")!.Value;
            Assert.Equal(1, status.GetProperty("updatedReplicas").GetInt32());
            Assert.NotEqual(
                status.GetProperty("currentRevision").GetString(),
                status.GetProperty("updateRevision").GetString()
            );
        });

    [Fact]
    public void Recreated_StatefulSet_adopts_orphaned_pods() =>
        _platform.Run(async () =>
        {
            var before = await _platform.ApplyAsync(Brokers());
            await _platform.WaitAsync(20);
            var pods = await _platform.Api.ListAsync(ResourceType.Pods, null, null, default);

            await _platform.Api.DeleteAndOrphanAsync(before.Key, before.Uid, default);
            await _platform.WaitAsync(60);
            Assert.Null(await _platform.Api.GetAsync(before.Key, default));
            Assert.Equal(["0:4.2.1:ready", "1:4.2.1:ready", "2:4.2.1:ready"], await _platform.DescribePodsAsync());

            var after = await _platform.ApplyAsync(Brokers());
            await _platform.WaitAsync(60);
            Assert.Equal(
                pods.Items.Select(pod => pod.Uid),
                (await _platform.Api.ListAsync(ResourceType.Pods, null, null, default))
                    .Items.Where(pod => pod.IsOwnedBy(after.Uid))
                    .Select(pod => pod.Uid)
            );
            Assert.Equal(3, (await _platform.GetStatefulSetAsync()).At("status", "updatedReplicas")!.Value.GetInt32());
        });

    [Fact]
    public void Rolling_update_replaces_one_pod_at_a_time_in_descending_order() =>
        _platform.Run(async () =>
        {
            await _platform.ApplyAsync(Brokers(strategy: "RollingUpdate"));
            await _platform.WaitAsync(20);
            await _platform.ApplyAsync(Brokers(strategy: "RollingUpdate", image: "apache/kafka:4.3.1"));
            await _platform.WaitAsync(18);
            Assert.Equal(["0:4.2.1:ready", "1:4.2.1:stopping", "2:4.3.1:ready"], await _platform.DescribePodsAsync());

            await _platform.WaitAsync(60);
            Assert.Equal(["0:4.3.1:ready", "1:4.3.1:ready", "2:4.3.1:ready"], await _platform.DescribePodsAsync());
            var status = (await _platform.GetStatefulSetAsync()).At("status")!.Value;
            Assert.Equal(
                status.GetProperty("updateRevision").GetString(),
                status.GetProperty("currentRevision").GetString()
            );
        });

    [Fact]
    public void Scaling_removes_and_adds_the_highest_ordinals() =>
        _platform.Run(async () =>
        {
            await _platform.ApplyAsync(Brokers(replicas: 4));
            await _platform.WaitAsync(20);
            await _platform.ApplyAsync(Brokers(replicas: 2));
            await _platform.WaitAsync(20);
            Assert.Equal(["0:4.2.1:ready", "1:4.2.1:ready"], await _platform.DescribePodsAsync());

            await _platform.Api.ScaleAsync((await _platform.GetStatefulSetAsync()).Key, 3, "kubectl", default);
            await _platform.WaitAsync(20);
            Assert.Equal(3, (await _platform.DescribePodsAsync()).Length);
        });

    [Fact]
    public void Pods_are_deleted_with_their_StatefulSet() =>
        _platform.Run(async () =>
        {
            var statefulSet = await _platform.ApplyAsync(Brokers());
            await _platform.WaitAsync(20);
            await _platform.Api.DeleteAsync(statefulSet.Key, statefulSet.Uid, default);
            await _platform.WaitAsync(20);

            Assert.Empty(await _platform.DescribePodsAsync());
        });

    [Fact]
    public void Pod_stays_unready_until_it_is_allowed_to_start() =>
        _platform.Run(async () =>
        {
            _platform.Nodes.StartOnly(pod => pod.Key.Name != "orders-brokers-2");
            await _platform.ApplyAsync(Brokers());
            await _platform.WaitAsync(60);
            Assert.Equal(["0:4.2.1:ready", "1:4.2.1:ready", "2:4.2.1:starting"], await _platform.DescribePodsAsync());

            _platform.Nodes.StartOnly(_ => true);
            await _platform.WaitAsync(20);
            Assert.Equal("2:4.2.1:ready", (await _platform.DescribePodsAsync())[2]);
        });

    [Fact]
    public void Terminated_container_restarts_in_the_same_pod() =>
        _platform.Run(async () =>
        {
            await _platform.ApplyAsync(Brokers());
            await _platform.WaitAsync(20);
            var key = new ObjectKey(ResourceType.Pods, "streaming", "orders-brokers-0");
            var before = await _platform.Api.GetAsync(key, default);

            _platform.Nodes.Restart(key);
            Assert.Equal("0:4.2.1:starting", (await _platform.DescribePodsAsync())[0]);
            await _platform.WaitAsync(11);

            var after = await _platform.Api.GetAsync(key, default);
            Assert.Equal(before!.Uid, after!.Uid);
            Assert.Equal(1, after.At("status", "containerStatuses")!.Value[0].GetProperty("restartCount").GetInt32());
        });
}
