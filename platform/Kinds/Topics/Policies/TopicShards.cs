using System.Collections.Immutable;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Kinds.Topics.Policies;

/// <summary>
/// Divides the topics of one cluster by their names in Kafka. A watch event replaces the list of one shard only, so the
/// sums of all other shards can be reused. Immutable.
/// </summary>
internal sealed class TopicShards(Resource cluster)
{
    /// <summary>Near the square root of 10,000 topics, because a sum reads every shard and the topics of two.</summary>
    public const int Count = 128;

    private static readonly ResourceIndex<KafkaTopic> Index = new(topic =>
        KeyOf(topic.Spec.ClusterRef.Kind ?? KafkaCluster.KindName, topic.Spec.ClusterRef.Name, ShardOf(topic))
    );

    private readonly string[] _keys =
    [
        .. Enumerable.Range(0, Count).Select(shard => KeyOf(cluster.GetType().Name, cluster.Metadata.Name, shard)),
    ];

    /// <summary>Unlike the hash code of a string, the result is the same in every process.</summary>
    public static int ShardOf(KafkaTopic topic) =>
        topic.TopicName.Aggregate(0, (hash, character) => ((hash * 31) + character) % Count);

    public IEnumerable<KafkaTopic> AllIn(IRelatedResources related) =>
        _keys.SelectMany(key => related.FindByIndex(Index, cluster.Metadata.Namespace, key));

    /// <summary>Returns the same instance until one of the shard's topics changes.</summary>
    public ImmutableList<Resource> ListIn(LiveRelatedResources live, int shard) =>
        live.ListByIndex(Index, cluster.Metadata.Namespace, _keys[shard]);

    private static string KeyOf(string kind, string name, int shard) => $"{kind}/{name}/{shard}";
}
