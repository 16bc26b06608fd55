using GitOpsKafka.Platform.Balancing;
using GitOpsKafka.Platform.Kinds.Clusters.Requests;
using GitOpsKafka.Platform.Objects;

namespace GitOpsKafka.Tests.Simulation.Operations;

public sealed class ReplacementThrottleTests
{
    private const string Storage = "storage: {volumes: [{id: 0, size: 10Gi}]}";
    private const string Spec = $"controllers: {{replicas: 1, {Storage}}}, brokers: {{replicas: 3, {Storage}}}";

    [Theory]
    [InlineData("", null)]
    [InlineData(", rebalance: {replacementBytesPerSecond: 1Mi}", "1048576")]
    public void Replaced_broker_is_throttled_until_it_is_in_sync(string limit, string? rate) =>
        OperatedCluster.Run(Spec + limit, async cluster =>
        {
            var old = cluster.Pod("brokers-1")!.Uid;
            var nodes = cluster.Platform.Environment.Nodes;
            nodes.StartOnly(pod => pod.Key.Name != "orders-brokers-1" || pod.Uid == old, "starting\n");

            await cluster.AnnotateAsync(ClusterRequest.Replace.Annotation, "1");
            await cluster.WaitUntilAsync(() => !cluster.UidsOf(ResourceType.Pods).Contains(old));
            await cluster.WaitAsync(minutes: 16);

            Assert.Equal(rate, RateOf(cluster));
            Assert.Equal(rate is null ? null : "0:1", ThrottledOf(cluster)?.Split(',')[0]);

            nodes.StartOnly(_ => true, "");
            await cluster.WaitUntilAsync(() => RateOf(cluster) is null && ThrottledOf(cluster) is null);
        });

    private static string? RateOf(OperatedCluster cluster) =>
        cluster.Kafka.Settings.PerBroker.GetValueOrDefault(0)?.GetValueOrDefault(MoveThrottle.LeaderRate);

    private static string? ThrottledOf(OperatedCluster cluster) =>
        cluster.Kafka.Topics.Find("orders.v1")!.Config.GetValueOrDefault(MoveThrottle.FollowerReplicas);
}
