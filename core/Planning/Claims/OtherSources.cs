namespace GitOpsKafka.Core.Planning.Claims;

/// <summary>The desired state of the sources other than the one being planned. Immutable.</summary>
/// <param name="Revisions">The active revisions, sorted by source.</param>
/// <param name="UnreadSources">
/// The sources that had an active revision and have none now, as after a restart of the reconciler. Their desired state
/// is unknown. Sorted.
/// </param>
public sealed record OtherSources(ImmutableArray<Revision> Revisions, ImmutableArray<ResourceKey> UnreadSources)
{
    public static OtherSources None { get; } = new([], []);

    /// <summary>The namespace of the reconciler.</summary>
    public string ReconcilerNamespace { get; init; } = "gitopskafka";

    /// <summary>
    /// The sources that may contain more than their revision, if they have one: the head has errors or cannot be read,
    /// or Git declares the source with a spec that has not been read yet. Sorted.
    /// </summary>
    public ImmutableArray<ResourceKey> OutdatedSources { get; init; } = [];

    /// <summary>The sources to which a manifest may have moved without showing in <see cref="Revisions"/>.</summary>
    public IEnumerable<ResourceKey> UncertainSources => UnreadSources.Concat(OutdatedSources);

    public bool IsEmpty => Revisions.IsEmpty && UnreadSources.IsEmpty;

    /// <summary>Returns whether one of the revisions contains the resource.</summary>
    public bool Contain(ResourceKey key)
    {
        // This runs for every live resource in every pass, so it avoids a lambda, which would allocate a closure each
        // time.
        foreach (var revision in Revisions)
        {
            if (revision.Resources.ContainsKey(key))
                return true;
        }

        return false;
    }

    /// <summary>Returns an uncertain source that may contain the resource, or null if there is none.</summary>
    public ResourceKey? FindUnreadSourceFor(ResourceKey key) =>
        UncertainSources.FirstOrDefault(source => IsInScope(key, source, ReconcilerNamespace));

    /// <summary>
    /// Returns whether the source may manage the resource. A source in the reconciler's namespace may manage all
    /// namespaces, and any other source only its own. Otherwise a user who can create a GitSource in one namespace
    /// would have the reconciler's permissions in all of them.
    /// </summary>
    public static bool IsInScope(ResourceKey resource, ResourceKey source, string reconcilerNamespace) =>
        source.Namespace == reconcilerNamespace || source.Namespace == resource.Namespace;

    /// <summary>Returns whether both have the same revision instances and the same uncertain sources.</summary>
    public bool IsSame(OtherSources other) =>
        Revisions.Length == other.Revisions.Length
        && Revisions.Zip(other.Revisions).All(pair => ReferenceEquals(pair.First, pair.Second))
        && UnreadSources.SequenceEqual(other.UnreadSources)
        && OutdatedSources.SequenceEqual(other.OutdatedSources);
}
