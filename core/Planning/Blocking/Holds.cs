using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Planning.Blocking;

/// <summary>
/// Finds what a resource must wait for, from the claims of the live resources and of the manifests in Git. A manifest
/// counts before its resource exists, so the result does not depend on the order in which a commit is applied. Pure,
/// but not thread-safe.
/// </summary>
public sealed class Holds
{
    private readonly ImmutableArray<Revision> _revisions;
    private readonly ObservedState _observed;
    private readonly Dictionary<ResourceKey, Resource?> _resources = [];
    private readonly List<TopicClaim> _claims = [];

    /// <param name="revisions">The active revisions. Empty for a worker, which does not read Git.</param>
    /// <param name="observed">Must contain the <see cref="HolderTypes"/>.</param>
    public Holds(ImmutableArray<Revision> revisions, ObservedState observed)
    {
        _revisions = revisions;
        _observed = observed;
        foreach (var kind in ResourceKinds.All)
        {
            if (kind is IHoldingKind holding)
                _claims.AddRange(FindClaims(kind, holding));
        }
    }

    /// <summary>The types of the resources that can claim topics.</summary>
    public static IEnumerable<ResourceType> HolderTypes =>
        ResourceKinds.All.Where(kind => kind is IHoldingKind).Select(kind => kind.Type);

    /// <summary>Whether no topic is claimed.</summary>
    public bool IsEmpty => _claims.Count == 0;

    /// <summary>Returns what the changes of a resource must wait for, or null if they may proceed.</summary>
    public Hold? OnResource(Resource? resource) =>
        !IsEmpty && resource is not null && ResourceKinds.Of(resource) is IHeldKind kind
            ? kind.FindHold(resource, this)
            : null;

    /// <summary>Returns the hold on a topic, or null if the topic is not claimed.</summary>
    public Hold? OnTopic(ResourceKey cluster, string topic) => FindHold(cluster, claim => claim.Contains(topic));

    /// <summary>Returns the hold on a topic that has not been created yet, or null if the topic is not claimed.</summary>
    public Hold? OnNewTopic(ResourceKey cluster, string topic) =>
        OnTopic(cluster, topic) ?? _claims.Find(claim => claim.Cluster == cluster && claim.Contains(topic))?.Hold;

    /// <summary>Returns the hold on the topic of a schema registry, or null if the topic is not claimed.</summary>
    public Hold? OnSchemaTopic(ResourceKey cluster, string topic) =>
        FindHold(cluster, claim => claim.ContainsSchemaTopics || claim.Contains(topic));

    /// <summary>Returns the hold on the offsets of a group in some topics, or null if none is claimed.</summary>
    public Hold? OnOffsets(ResourceKey cluster, string group, IEnumerable<string> topics) =>
        FindHold(cluster, claim => claim.ContainsGroup(group) && topics.Any(claim.Contains));

    /// <summary>Returns a hold on any topic of a cluster, for a client whose topics are unknown.</summary>
    public Hold? OnAnyTopic(ResourceKey cluster) => FindHold(cluster, _ => true);

    /// <summary>Returns a related resource from Git, or else the live one. Null if neither exists.</summary>
    public Resource? Find(ResourceKey key)
    {
        if (_resources.TryGetValue(key, out var known))
            return known;
        var desired = _revisions.Select(revision => revision.Resources.GetValueOrDefault(key)?.Value);
        var resource = desired.FirstOrDefault(found => found is not null);
        return _resources[key] = resource ?? TryRead(FindLive(ResourceKinds.ObjectOf(key)));
    }

    /// <summary>Returns whether applying a workload would start its first pod.</summary>
    /// <param name="replicas">The desired number of pods.</param>
    public bool WouldStart(ObjectKey statefulSet, int replicas)
    {
        var liveReplicas = FindLive(statefulSet)?.At("spec", "replicas");
        var isRunning = liveReplicas is { ValueKind: JsonValueKind.Number } count && count.GetInt32() > 0;
        return replicas > 0 && !isRunning;
    }

    private Hold? FindHold(ResourceKey cluster, Func<TopicClaim, bool> isMatch) =>
        _claims.Find(claim => claim.Cluster == cluster && !claim.IsOnlyForNewTopics && isMatch(claim))?.Hold;

    /// <summary>Returns the claims of the resources of one kind, sorted by resource.</summary>
    private IEnumerable<TopicClaim> FindClaims(KindDefinition kind, IHoldingKind holding)
    {
        var holders = new SortedDictionary<ResourceKey, (Resource? Manifest, Resource? Live)>();
        foreach (var desired in _revisions.SelectMany(revision => revision.OfKind(kind.Name)))
            holders.TryAdd(desired.Key, (desired.Value, null));
        foreach (var live in _observed.OfType(kind.Type).Values)
        {
            var key = ResourceKinds.ResourceOf(live.Key);
            if (TryRead(live) is { } resource)
                holders[key] = (holders.GetValueOrDefault(key).Manifest, resource);
        }

        return holders.Values.SelectMany(holder => holding.ClaimsOf(holder.Manifest, holder.Live));
    }

    /// <summary>Returns the live object, or null if it does not exist or its type was not observed.</summary>
    internal KubeObject? FindLive(ObjectKey key) => _observed.FindIfObserved(key);

    private static Resource? TryRead(KubeObject? live)
    {
        if (live is null)
            return null;
        var kind = ResourceKinds.Get(live.Key.Type.Kind);
        return kind.CanRead(live) ? ResourceJson.Read(kind, live.Json) : null;
    }
}
