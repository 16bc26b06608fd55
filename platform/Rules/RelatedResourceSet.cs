using System.Collections.Concurrent;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Rules;

/// <summary>
/// A fixed set of related resources, such as a repository at one commit or a snapshot. If keys are duplicated, the
/// first resource is used. Immutable and thread-safe.
/// </summary>
public sealed class RelatedResourceSet : IRelatedResources
{
    private readonly Dictionary<ResourceKey, KafkaCluster> _clusters;
    private readonly ILookup<ResourceKey, KafkaTopic> _topics;
    private readonly ILookup<(Type Kind, string Namespace), Resource> _byKind;
    private readonly ConcurrentDictionary<(ResourceIndex, string Namespace), ILookup<string, Resource>> _indexes = [];

    /// <param name="isComplete">Whether a resource that is not in the set is known not to exist.</param>
    public RelatedResourceSet(IEnumerable<Resource> resources, bool isComplete)
    {
        var distinct = resources
            .DistinctBy(resource => (resource.GetType(), resource.Metadata.Namespace, resource.Metadata.Name))
            .ToArray();
        IsComplete = isComplete;
        _clusters = distinct
            .OfType<KafkaCluster>()
            .Where(cluster => cluster.TryKey() is not null)
            .ToDictionary(cluster => cluster.TryKey()!);
        _topics = distinct
            .OfType<KafkaTopic>()
            .Where(topic => topic.TryClusterKey() is not null)
            .ToLookup(topic => topic.TryClusterKey()!);
        _byKind = distinct.ToLookup(resource => (resource.GetType(), resource.Metadata.Namespace));
    }

    public bool IsComplete { get; }

    public IEnumerable<KafkaCluster> Clusters => _clusters.Values;

    public KafkaCluster? FindCluster(ResourceKey key) => _clusters.GetValueOrDefault(key);

    public IEnumerable<KafkaTopic> TopicsOf(ResourceKey cluster) => _topics[cluster];

    public IEnumerable<T> OfKind<T>(string @namespace)
        where T : Resource => _byKind[(typeof(T), @namespace)].Cast<T>();

    public IEnumerable<T> FindByIndex<T>(ResourceIndex<T> index, string @namespace, string key)
        where T : Resource
    {
        var table = _indexes.GetOrAdd(
            (index, @namespace),
            _ => _byKind[(typeof(T), @namespace)].ToLookup(index.KeyOf, StringComparer.Ordinal)
        );
        return table[key].Cast<T>();
    }
}
