using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Tests.Support.Histories;

namespace GitOpsKafka.Tests.Simulation.EventClusters;

/// <summary>
/// Responds like a broker that is behind the metadata log: it lists no topics shortly after a KafkaTopic became ready.
/// </summary>
internal sealed class LaggingKafka(SimulationEnvironment environment, TimeSpan lag) : IKafkaAdminProvider
{
    public IKafkaAdmin For(ResourceKey cluster) => new Admin(environment.Kafka.For(cluster), IsBehind);

    private bool IsBehind() =>
        environment
            .Kubernetes.Store.List(ResourceKinds.Topics, null)
            .Items.Any(topic =>
                topic.IsConditionTrue("Ready") && environment.Clock.GetUtcNow() - topic.ConditionSince("Ready") < lag
            );

    private sealed class Admin(IKafkaAdmin inner, Func<bool> isBehind) : DelegatingKafkaAdmin
    {
        public override async Task<ImmutableSortedDictionary<string, TopicView>> DescribeTopicsAsync(
            IReadOnlyCollection<string>? names,
            CancellationToken cancellationToken
        )
        {
            var topics = await inner.DescribeTopicsAsync(names, cancellationToken);
            return isBehind() ? topics.Clear() : topics;
        }

        public override async Task<TopicListing> ListTopicsAsync(CancellationToken cancellationToken) =>
            new(await DescribeTopicsAsync(null, cancellationToken));

        protected override Task<T> CallAsync<T>(
            KafkaCall call,
            Func<IKafkaAdmin, Task<T>> invoke,
            CancellationToken cancellationToken
        ) => invoke(inner);
    }
}
