using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Kinds.Clusters.Requests;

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
            await cluster.AnnotateAsync(ClusterRequest.Replace.Annotation, "1");
            await cluster.WaitUntilAsync(() => !cluster.Kafka.Brokers.IsUp(1));
            await cluster.WaitUntilAsync(() => cluster.Kafka.Brokers.IsUp(1));
            cluster.Kafka.Brokers.RestartCatchUp(cluster.Platform.Environment.Clock.GetUtcNow().AddMinutes(20));
            await cluster.WaitAsync(minutes: 16);

            Assert.Equal(rate, RateOf(cluster));
            Assert.Equal(rate is null ? null : "0:1", ThrottledOf(cluster)?.Split(',')[0]);
            await cluster.WaitUntilAsync(() => RateOf(cluster) is null && ThrottledOf(cluster) is null);
        });

    private static string? RateOf(OperatedCluster cluster) =>
        cluster.Kafka.Settings.PerBroker.GetValueOrDefault(1)?.GetValueOrDefault(MoveThrottle.FollowerRate);

    private static string? ThrottledOf(OperatedCluster cluster) =>
        cluster.Kafka.Topics.Find("orders.v1")!.Config.GetValueOrDefault(MoveThrottle.FollowerReplicas);
}
