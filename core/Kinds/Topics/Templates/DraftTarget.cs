using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Policies;

namespace GitOpsKafka.Core.Kinds.Topics.Templates;

/// <summary>
/// Where a new manifest belongs, and the labels and annotations that its author has given. Immutable.
/// </summary>
/// <param name="Cluster">The cluster's resource; null if it is unknown, so that no policy is considered.</param>
public sealed record DraftTarget(string Namespace, ResourceKey ClusterKey, Resource? Cluster)
{
    public IReadOnlyDictionary<string, string> Labels { get; init; } = new Dictionary<string, string>();

    public IReadOnlyDictionary<string, string> Annotations { get; init; } = new Dictionary<string, string>();

    /// <summary>
    /// Returns a name for the resource of a topic or user, whose own name may not be valid in Kubernetes.
    /// </summary>
    public static string ResourceNameOf(string name)
    {
        var parts = string.Concat(
                name.Select(letter =>
                    char.IsAsciiLetterOrDigit(letter) || letter == '.' ? char.ToLowerInvariant(letter) : '-'
                )
            )
            .Split('.')
            .Select(part => part.Trim('-'));
        return string.Join('.', parts.Where(part => part.Length > 0));
    }

    /// <summary>Returns a manifest that has only its metadata, its cluster and its name in Kafka.</summary>
    /// <param name="nameField">The field of the spec for a name that differs from that of the resource.</param>
    internal JsonObject Begin(string kind, string name, string nameField)
    {
        var metadata = new JsonObject { ["name"] = ResourceNameOf(name), ["namespace"] = Namespace };
        foreach (var (field, entries) in new[] { ("labels", Labels), ("annotations", Annotations) })
        {
            if (entries.Count > 0)
                metadata[field] = JsonSerializer.SerializeToNode(entries);
        }

        var reference = new JsonObject();
        if (ClusterKey.Kind != KafkaCluster.KindName)
            reference["kind"] = ClusterKey.Kind;
        reference["name"] = ClusterKey.Name;
        if (ClusterKey.Namespace != Namespace)
            reference["namespace"] = ClusterKey.Namespace;

        var spec = new JsonObject { ["clusterRef"] = reference };
        if (ResourceNameOf(name) != name)
            spec[nameField] = name;
        return new JsonObject
        {
            ["apiVersion"] = ResourceKinds.ApiVersion,
            ["kind"] = kind,
            ["metadata"] = metadata,
            ["spec"] = spec,
        };
    }

    internal IEnumerable<AppliedPolicy> PoliciesFor(Resource resource) =>
        AppliedPolicy.For(resource, new RelatedResourceSet(Cluster is null ? [] : [Cluster], isComplete: false));
}

/// <summary>A generated manifest or a part of one. Immutable, apart from its JSON.</summary>
/// <param name="Notes">One sentence for each choice that the author did not make.</param>
public sealed record Draft<T>(T Json, ImmutableArray<string> Notes)
    where T : JsonNode;
