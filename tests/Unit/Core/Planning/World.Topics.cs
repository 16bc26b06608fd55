namespace GitOpsKafka.Tests.Unit.Core.Planning;

internal sealed partial class World
{
    private readonly Dictionary<ResourceKey, ImmutableSortedDictionary<string, TopicView>> _topics = [];

    public static ResourceKey OrdersTopic { get; } = ResourceKey.Of("KafkaTopic", "streaming", "orders.v1");

    public static DesiredResource Topic(
        string name = "orders.v1",
        int partitions = 6,
        string config = "{}",
        bool isProtected = false,
        int replicas = 3
    ) =>
        Manifest(
            "KafkaTopic",
            name,
            $$"""
            "clusterRef":{"name":"orders"},"partitions":{{partitions}},"replicationFactor":{{replicas}},
            "config":{{config}},"deletionProtection":{{(isProtected ? "true" : "false")}}
            """
        );

    /// <summary>Returns a topic that leaves its partition count and replication factor to the cluster.</summary>
    public static DesiredResource TopicWithDefaults() =>
        Manifest("KafkaTopic", "orders.v1", """ "clusterRef":{"name":"orders"} """);

    public World HasTopic(string name, int partitions, params (string Key, string Value)[] config)
    {
        var views = Enumerable
            .Range(0, partitions)
            .Select(id => new PartitionView(id, id % 3, [0, 1, 2], [0, 1, 2]))
            .ToImmutableArray();
        var topics = _topics.GetValueOrDefault(
            OrdersCluster,
            ImmutableSortedDictionary.Create<string, TopicView>(StringComparer.Ordinal)
        );
        _topics[OrdersCluster] = topics.SetItem(
            name,
            new TopicView(name, views, config.ToImmutableSortedDictionary(pair => pair.Key, pair => pair.Value))
        );
        return this;
    }

    public World HasNoTopics()
    {
        _topics[OrdersCluster] = ImmutableSortedDictionary.Create<string, TopicView>(StringComparer.Ordinal);
        return this;
    }
}
