using GitOpsKafka.Clients.Kafka.Moving;
using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Scaling;

public sealed class ReplicaThrottleTests
{
    private readonly ScalingFixture _cluster = new();

    [Fact]
    public void Throttled_replicas_are_removed_even_if_a_broker_does_not_report_them_yet() =>
        _cluster.Run(3, async () =>
        {
            var kafka = _cluster.Platform.Orders;
            var throttle = new ReplicaThrottle(
                new OutdatedTopics(kafka, await kafka.DescribeTopicsAsync(["orders.v1"], default))
            );
            var move = new ReassignmentView(new PartitionId("orders.v1", 0), [0, 1, 2, 3], [3], [0]);
            await throttle.SetAsync(1000, ["orders.v1"], [move], default);
            Assert.Contains(MoveThrottle.FollowerReplicas, await ReadTopicSettingsAsync());

            await throttle.RemoveAsync(["orders.v1"], default);

            Assert.DoesNotContain(MoveThrottle.FollowerReplicas, await ReadTopicSettingsAsync());
        });

    private async Task<IEnumerable<string>> ReadTopicSettingsAsync() =>
        (await _cluster.DescribeTopicsAsync()).SelectMany(topic => topic.Config.Keys);

    private sealed class OutdatedTopics(IKafkaAdmin inner, ImmutableSortedDictionary<string, TopicView> topics)
        : DelegatingKafkaAdmin
    {
        public override Task<ImmutableSortedDictionary<string, TopicView>> DescribeTopicsAsync(
            IReadOnlyCollection<string>? names,
            CancellationToken cancellationToken
        ) => Task.FromResult(topics);

        protected override Task<T> CallAsync<T>(
            KafkaCall call,
            Func<IKafkaAdmin, Task<T>> invoke,
            CancellationToken cancellationToken
        ) => invoke(inner);
    }
}
