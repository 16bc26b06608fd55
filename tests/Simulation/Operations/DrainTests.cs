using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Tests.Simulation.Operations;

/// <summary>A broker is down, and its drain or refill meets other work.</summary>
[Trait("Category", "Soak")]
public sealed class DrainTests
{
    private const string Storage = "storage: {volumes: [{id: 0, size: 10Gi}]}";
    private const string SelfHealing = ", selfHealing: {drainAfter: 2m}";
    private const string Blocked = ", brokerPools: [{name: clash, firstId: 3, replicas: 1}]";

    [Fact]
    public void Template_that_fits_on_no_machine_stops_only_one_broker() =>
        OperatedCluster.Run(Spec(4) + SelfHealing, async cluster =>
        {
            cluster.Platform.Environment.Nodes.RejectVolumes(pvc =>
                pvc.Key.Name.Contains("brokers") ? "4 Insufficient memory" : null
            );

            await cluster.PushAsync(Spec(4, "resources: {requests: {memory: 900Gi}}, ") + SelfHealing);
            await cluster.WaitUntilAsync(() => Enumerable.Range(0, 4).Any(id => cluster.Kafka.TopicsOn(id).IsEmpty));
            await cluster.WaitAsync(minutes: 12);

            Assert.Single(cluster.All(ResourceType.Pods), pod => !pod.IsConditionTrue("Ready"));
        });

    [Fact]
    public void Volume_is_added_while_the_pod_of_a_drained_broker_is_stuck_terminating() =>
        OperatedCluster.Run(Spec(4) + SelfHealing, async cluster =>
        {
            var lost = cluster.Pod("brokers-1")!.Key;
            cluster.Platform.Environment.Nodes.FailNode(lost);
            await cluster.Kubernetes.DeleteAsync(lost, null, default);
            await cluster.WaitUntilAsync(() => cluster.Kafka.TopicsOn(1).IsEmpty);

            const string Volumes = "storage: {volumes: [{id: 0, size: 10Gi}, {id: 1, size: 10Gi}]}";
            await cluster.PushAsync(
                $"controllers: {{replicas: 1, {Storage}}}, brokers: {{replicas: 4, {Volumes}}}{SelfHealing}"
            );

            await cluster.WaitUntilAsync(
                () =>
                    cluster
                        .All(ResourceType.Pods)
                        .Count(pod => pod.IsConditionTrue("Ready") && $"{pod.At("spec", "volumes")}".Contains("data-1"))
                    == 3,
                minutes: 5
            );
        });

    [Fact]
    public void Waiting_replacement_does_not_delay_the_drain_during_a_blocked_commit() =>
        OperatedCluster.Run(Spec(4) + SelfHealing, async cluster =>
        {
            await BlockAndFailAsync(cluster, SelfHealing);

            await cluster.AnnotateAsync(ClusterRequest.Replace.Annotation, "1");

            await cluster.WaitUntilAsync(() => cluster.Kafka.TopicsOn(1).IsEmpty, minutes: 6);
        });

    [Fact]
    public void Requested_drain_is_applied_although_a_commit_is_blocked() =>
        OperatedCluster.Run(Spec(4), async cluster =>
        {
            await BlockAndFailAsync(cluster, "");

            await cluster.AnnotateAsync(ClusterRequest.Rebalance.Annotation, "drain=1");
            await cluster.WaitUntilAsync(() => cluster.Kafka.TopicsOn(1).IsEmpty, minutes: 6);
            await cluster.WaitAsync(minutes: 1);

            var events = cluster.Platform.Events;
            var drain = events.OfType<PlatformEvent.ChangeRequested>().Last().ChangeId;
            Assert.Contains(events.OfType<PlatformEvent.ChangeApplied>(), applied => applied.ChangeId == drain);
            Assert.Empty(events.OfType<PlatformEvent.ChangeFailed>());
        });

    [Fact]
    public void Withdrawn_refill_is_requested_again() => OperatedCluster.Run(Spec(4) + SelfHealing, async cluster =>
        {
            var nodes = cluster.Platform.Environment.Nodes;
            var (drained, other) = (cluster.Pod("brokers-1")!.Key, cluster.Pod("brokers-2")!.Key);
            nodes.FailNode(drained);
            await cluster.WaitUntilAsync(() => cluster.Kafka.TopicsOn(1).IsEmpty);
            nodes.RestoreNode(drained);
            await cluster.WaitUntilAsync(() => IsFillRequested(cluster));

            nodes.FailNode(other);
            await cluster.WaitUntilAsync(() => !IsFillRequested(cluster));
            nodes.RestoreNode(other);

            await cluster.WaitUntilAsync(() => cluster.AutomaticChanges.Count() == 3, minutes: 5);
            await cluster.AssertConvergesAsync();
            Assert.NotEmpty(cluster.Kafka.TopicsOn(1));
        });

    [Fact]
    public void Drain_without_a_spare_broker_does_not_blame_a_topic_with_one_replica() =>
        OperatedCluster.Run(Spec(3) + SelfHealing, async cluster =>
        {
            await cluster.Admin.DeleteTopicAsync("clicks", default);
            await cluster.CreateTopicAsync("single", partitions: 3, replicas: 1);
            cluster.Platform.Environment.Nodes.FailNode(cluster.Pod("brokers-1")!.Key);

            await cluster.WaitAsync(minutes: 3);

            Assert.StartsWith("another broker", Assert.Single(cluster.Actions).WaitingFor);
        });

    private static bool IsFillRequested(OperatedCluster cluster) =>
        cluster
            .All(ResourceType.KafkaOperations)
            .Select(KafkaOperation.Read)
            .Any(record => record is { Spec.Target: "fill=1", IsFinished: false });

    private static async Task BlockAndFailAsync(OperatedCluster cluster, string fields)
    {
        await cluster.PushAsync(Spec(3) + fields + Blocked);
        await cluster.WaitUntilAsync(() => cluster.Live.IsConditionTrue("Blocked"), minutes: 2);
        cluster.Platform.Environment.Nodes.FailNode(cluster.Pod("brokers-1")!.Key);
        await cluster.WaitAsync(minutes: 1);
    }

    private static string Spec(int brokers, string fields = "") =>
        $"controllers: {{replicas: 1, {Storage}}}, brokers: {{replicas: {brokers}, {fields}{Storage}}}";
}
