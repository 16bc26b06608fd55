using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Growth;
using GitOpsKafka.Core.Kinds.Clusters.Requests;

namespace GitOpsKafka.Tests.Simulation.Operations;

public sealed class VolumeGrowthTests
{
    private const long GiB = 1L << 30;
    private const string Pvc = "data-0-orders-brokers-1";

    [Fact]
    public void Volume_grows_before_it_is_full_and_stops_at_the_maximum() =>
        OperatedCluster.Run(Spec("{maxSize: 30Gi}"), async cluster =>
        {
            var (start, pods) = (cluster.Platform.Elapsed, cluster.UidsOf(ResourceType.Pods));
            long Used() => (long)((cluster.Platform.Elapsed - start).TotalMinutes * 4 * GiB);
            Fill(cluster, Used);

            await cluster.WaitUntilAsync(() => Used() >= Math.Min(CapacityOf(cluster), 29 * GiB));

            Assert.Equal(30 * GiB, CapacityOf(cluster));
            Assert.Equal(10 * GiB, CapacityOf(cluster, "data-0-orders-brokers-2"));
            Assert.Equal(2, cluster.AutomaticChanges.Count());
            Assert.Contains(cluster.Actions, action => action.WaitingFor == "a growth.maxSize above 30Gi");
            Assert.Equal(pods, cluster.UidsOf(ResourceType.Pods));

            Fill(cluster, () => 0);
            await cluster.AnnotateAsync(ClusterRequest.Replace.Annotation, "1");
            await cluster.WaitUntilAsync(() => !pods.SequenceEqual(cluster.UidsOf(ResourceType.Pods)));
            await cluster.AssertConvergesAsync();
            Assert.Equal(30 * GiB, CapacityOf(cluster));
        });

    [Fact]
    public void Broker_that_has_crashed_on_a_full_volume_returns_when_growth_is_enabled() =>
        OperatedCluster.Run(Spec(null), async cluster =>
        {
            var (nodes, crashed) = (cluster.Platform.Environment.Nodes, cluster.Pod("brokers-1")!);
            nodes.StartOnly(
                pod => pod.Uid != crashed.Uid && CapacityOf(cluster) > 10 * GiB,
                """{"volume":"data-0","isFull":true}"""
            );
            nodes.Restart(crashed.Key);
            await cluster.WaitAsync(minutes: 1);

            await cluster.PushAsync(Spec("{maxSize: 30Gi}"));
            await cluster.WaitUntilAsync(() => cluster.Steps.Any(step => step.Contains("has crashed")), minutes: 2);
            cluster.Platform.Kill("worker");

            await cluster.AssertConvergesAsync();
            Assert.Equal(15 * GiB, CapacityOf(cluster));
        });

    [Fact]
    public void Volume_of_a_held_broker_that_has_crashed_grows_only_once() =>
        OperatedCluster.Run(Spec("{maxSize: 30Gi}"), async cluster =>
        {
            var (nodes, crashed) = (cluster.Platform.Environment.Nodes, cluster.Pod("brokers-1")!);
            await cluster.AnnotateAsync(MetadataKeys.Hold, crashed.Key.Name);
            nodes.StartOnly(pod => pod.Uid != crashed.Uid, """{"volume":"data-0","isFull":true}""");
            nodes.Restart(crashed.Key);

            await cluster.WaitAsync(minutes: 3);

            Assert.Equal((15 * GiB, crashed.Uid), (CapacityOf(cluster), cluster.Pod("brokers-1")!.Uid));
        });

    [Fact]
    public void Offline_log_directory_grows_and_restarts_only_once() => OperatedCluster.Run(Spec(null), async cluster =>
        {
            Fill(cluster, () => 10 * GiB);
            await cluster.WaitAsync(minutes: 1);
            Fill(cluster, () => 100 * GiB);
            await cluster.WaitAsync(minutes: 1);

            await cluster.PushAsync(Spec("{maxSize: 30Gi}"));
            await cluster.WaitAsync(minutes: 4);
            cluster.Platform.Kill("worker");
            await cluster.WaitAsync(minutes: 3);

            Assert.Equal(15 * GiB, CapacityOf(cluster));
            Assert.Single(cluster.Platform.Writes, write =>
                write is { Verb: "delete", HadEffect: true }
                && write.Target.EndsWith("/orders-brokers-1", StringComparison.Ordinal)
            );
            var offline = Assert.Single(ResourceJson.Read<KafkaCluster>(cluster.Live.Json).Status!.OfflineVolumes!);
            Assert.Equal((Pvc, 10 * GiB), (offline.Pvc, (long)offline.Capacity.Value));

            Fill(cluster, () => 0);
            await cluster.WaitUntilAsync(() => cluster.Live.At("status", "offlineVolumes") is null, minutes: 3);
        });

    [Fact]
    public void Mode_Recommend_reports_the_growth_and_the_forecast() =>
        OperatedCluster.Run(Spec("{maxSize: 30Gi, mode: Recommend}"), async cluster =>
        {
            var start = cluster.Platform.Elapsed;
            Fill(cluster, () => (long)((cluster.Platform.Elapsed - start).TotalMinutes * GiB / 2));

            await cluster.WaitAsync(minutes: 12);

            var action = Assert.Single(cluster.Actions);
            Assert.Equal((ActionState.Recommended, $"grow {Pvc} to 20Gi"), (action.State, action.Action));
            Assert.Equal(10 * GiB, CapacityOf(cluster));
            var forecast = ResourceJson.Read<KafkaCluster>(cluster.Live.Json).Status!.DiskForecast!;
            Assert.Equal("orders-brokers-1", forecast.Pod);
            Assert.InRange((forecast.FullAt - action.Since).TotalMinutes, 9, 11);
        });

    [Fact]
    public void Record_cannot_exceed_what_the_spec_allows() =>
        OperatedCluster.Run(Spec("{maxSize: 30Gi}"), async cluster =>
        {
            string[] pvcs = [Pvc, "data-0-orders-controllers-0", "unknown"];
            var sizes = pvcs.ToDictionary(name => name, _ => Quantity.Parse("1Ti"));
            await cluster.StoreRequestAsync(ClusterRequest.Grow, new GrowthRequest { Sizes = sizes });
            await cluster.WaitAsync(minutes: 1);

            await cluster.AssertConvergesAsync();
            Assert.Equal(30 * GiB, CapacityOf(cluster));
            Assert.Equal(GiB, CapacityOf(cluster, "data-0-orders-controllers-0"));
        });

    /// <summary>Sets the usage of one PVC. Its directory is offline if that exceeds the capacity.</summary>
    private static void Fill(OperatedCluster cluster, Func<long> used) =>
        cluster.Kafka.MeasureDisksWith(
            (uid, path, _) =>
                uid == cluster.Find(ResourceType.PersistentVolumeClaims, Pvc)?.Uid
                    ? new LogDirView(
                        path,
                        CapacityOf(cluster),
                        CapacityOf(cluster) - used(),
                        used() > CapacityOf(cluster)
                    )
                    : new LogDirView(path, 10 * GiB, 9 * GiB, IsOffline: false)
        );

    private static long CapacityOf(OperatedCluster cluster, string pvc = Pvc) =>
        (long)cluster.Find(ResourceType.PersistentVolumeClaims, pvc)!.Status.Capacity!.Value;

    private static string Spec(string? growth) =>
        "controllers: {replicas: 1, storage: {volumes: [{id: 0, size: 1Gi}]}}, "
        + "brokers: {replicas: 3, storage: {volumes: [{id: 0, size: 10Gi"
        + (growth is null ? "" : $", growth: {growth}")
        + "}]}}";
}
