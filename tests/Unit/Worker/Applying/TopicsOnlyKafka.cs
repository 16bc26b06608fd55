namespace GitOpsKafka.Tests.Unit.Worker.Applying;

/// <summary>A fake Kafka that supports only topic operations and serves the same topics for every cluster.</summary>
internal sealed class TopicsOnlyKafka : KafkaAdminStub, IKafkaAdminProvider
{
    public SortedDictionary<string, TopicView> Topics { get; } = new(StringComparer.Ordinal);

    public IKafkaAdmin For(ResourceKey cluster) => this;

    public override Task<KafkaView> DescribeClusterAsync(CancellationToken cancellationToken) =>
        Task.FromResult(
            new KafkaView(
                "orders",
                0,
                [.. Enumerable.Range(0, 3).Select(id => new BrokerView(id, "orders", 9092, null))]
            )
        );

    public override Task<ImmutableSortedDictionary<string, TopicView>> DescribeTopicsAsync(
        IReadOnlyCollection<string>? names,
        CancellationToken cancellationToken
    ) =>
        Task.FromResult(
            Topics
                .Where(topic => names is null || names.Contains(topic.Key))
                .ToImmutableSortedDictionary(StringComparer.Ordinal)
        );

    public override Task CreateTopicAsync(
        string name,
        int partitions,
        int replicationFactor,
        IReadOnlyDictionary<string, string> config,
        CancellationToken cancellationToken
    )
    {
        var partitionViews = Enumerable
            .Range(0, partitions)
            .Select(id => new PartitionView(
                id,
                0,
                [.. Enumerable.Range(0, replicationFactor)],
                [.. Enumerable.Range(0, replicationFactor)]
            ));
        Topics.Add(
            name,
            new TopicView(name, [.. partitionViews], config.ToImmutableSortedDictionary(StringComparer.Ordinal))
        );
        return Task.CompletedTask;
    }

    public override Task<bool> DeleteTopicAsync(string name, CancellationToken cancellationToken) =>
        Task.FromResult(Topics.Remove(name));
}
