using System.Collections.Frozen;
using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Resources;

/// <summary>The kinds in the API group <c>gitopskafka.io</c>. Thread-safe.</summary>
public static class ResourceKinds
{
    public const string Group = "gitopskafka.io";

    public const string Version = "v1alpha1";

    public const string ApiVersion = $"{Group}/{Version}";

    private static readonly List<KindDefinition> Registered = [.. BuiltInKinds.All];

    private static readonly Lazy<ImmutableArray<KindDefinition>> Kinds = new(() => [.. Registered]);

    private static readonly Lazy<FrozenDictionary<string, int>> Ranks = new(() =>
        All.Index().ToFrozenDictionary(entry => entry.Item.Name, entry => entry.Index)
    );

    private static readonly Lazy<ObjectTypes> AllTypes = new(() =>
        new ObjectTypes(
            [.. All.SelectMany(kind => kind.GeneratedTypes).Distinct()],
            [.. All.SelectMany(kind => kind.WatchedTypes).Distinct()]
        )
    );

    /// <summary>
    /// All kinds in apply order, in which a kind precedes the kinds that reference it. Deletions use the reverse order.
    /// </summary>
    public static ImmutableArray<KindDefinition> All => Kinds.Value;

    /// <summary>The <see cref="KindDefinition.GeneratedTypes"/> of all kinds, without duplicates.</summary>
    public static ImmutableArray<ResourceType> GeneratedTypes => AllTypes.Value.Generated;

    /// <summary>The <see cref="KindDefinition.WatchedTypes"/> of all kinds, without duplicates.</summary>
    public static ImmutableArray<ResourceType> WatchedTypes => AllTypes.Value.Watched;

    /// <summary>
    /// Adds a kind at the end of the apply order. Call it at startup and on one thread: rules, schemas and watches are
    /// derived from <see cref="All"/> once, so they would not include a kind that is added later.
    /// </summary>
    /// <exception cref="InvalidOperationException">The kinds have already been read.</exception>
    public static void Register(KindDefinition kind)
    {
        if (Kinds.IsValueCreated)
            throw new InvalidOperationException($"Kind {kind.Name} must be registered before the kinds are used.");
        Registered.Add(kind);
    }

    /// <summary>Returns the kind with the given name, or null if the kind is unknown.</summary>
    public static KindDefinition? Find(string kind) => Ranks.Value.TryGetValue(kind, out var rank) ? All[rank] : null;

    /// <summary>Returns the kind with the given name.</summary>
    /// <exception cref="ArgumentException">The kind is unknown.</exception>
    public static KindDefinition Get(string kind) =>
        Find(kind) ?? throw new ArgumentException($"unknown kind \"{kind}\"", nameof(kind));

    /// <summary>Returns the kind of a typed resource, even if its <see cref="Resource.Kind"/> is not set.</summary>
    public static KindDefinition Of(Resource resource) => Get(resource.GetType().Name);

    /// <summary>Converts a resource key to the key of its Kubernetes object.</summary>
    /// <exception cref="ArgumentException">The kind is unknown.</exception>
    public static ObjectKey ObjectOf(ResourceKey key) => new(Get(key.Kind).Type, key.Namespace, key.Name);

    /// <summary>Converts the key of a Kubernetes object to a resource key.</summary>
    public static ResourceKey ResourceOf(ObjectKey key) => ResourceKey.Of(key.Type.Kind, key.Namespace, key.Name);

    /// <summary>Returns the parent of a live resource or a manifest, or null if it references none.</summary>
    public static ResourceKey? ParentOf(KubeObject live) => Find(live.Key.Type.Kind)?.ParentOf(live);

    /// <summary>Returns the position of a kind in apply order. Unknown kinds come last.</summary>
    public static int Rank(string kind) => Ranks.Value.GetValueOrDefault(kind, All.Length);

    private sealed record ObjectTypes(ImmutableArray<ResourceType> Generated, ImmutableArray<ResourceType> Watched);

    /// <summary>Returns the types of the resources that are applied in a server of the kind.</summary>
    public static ImmutableArray<ResourceType> AppliedIn(string serverKind) =>
        [
            .. from kind in All
            where kind.Category == KindCategory.ServerObject && kind.Parent?.Kinds.Contains(serverKind) == true
            select kind.Type,
        ];
}
