namespace GitOpsKafka.Tests.Simulation.Policies;

/// <summary>Lists no topics, as a lagging broker can, so that only the lock decides a race for a budget.</summary>
/// <param name="report">Returns how a topic is listed instead; null to list none.</param>
internal sealed class LaggingListings(IKafkaAdminProvider provider, Func<TopicView, TopicView>? report = null)
    : IKafkaAdminProvider
{
    public IKafkaAdmin For(ResourceKey cluster) => new Admin(provider.For(cluster), report);

    private sealed class Admin(IKafkaAdmin inner, Func<TopicView, TopicView>? report) : DelegatingKafkaAdmin
    {
        public override async Task<TopicListing> ListTopicsAsync(CancellationToken cancellationToken)
        {
            if (report is null)
                return new TopicListing(ImmutableSortedDictionary<string, TopicView>.Empty);
            var views = (await inner.ListTopicsAsync(cancellationToken)).Topics.Values;
            var topics = views.ToImmutableSortedDictionary(view => view.Name, report, StringComparer.Ordinal);
            return new TopicListing(topics);
        }

        protected override Task<T> CallAsync<T>(
            KafkaCall call,
            Func<IKafkaAdmin, Task<T>> invoke,
            CancellationToken cancellationToken
        ) => invoke(inner);
    }
}
