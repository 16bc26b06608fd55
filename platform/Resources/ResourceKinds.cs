using System.Collections.Immutable;
using GitOpsKafka.Platform.Kinds;
using GitOpsKafka.Platform.Objects;

namespace GitOpsKafka.Platform.Resources;

/// <summary>The kinds in the API group <c>gitopskafka.io</c>. Thread-safe.</summary>
public static class ResourceKinds
{
    public const string Group = "gitopskafka.io";

    public const string Version = "v1alpha1";

    public const string ApiVersion = $"{Group}/{Version}";

    private static readonly KindRegistry Registry = new(BuiltInKinds.All);

    private static readonly Lazy<ObjectTypes> AllTypes = new(() =>
        new ObjectTypes(
            [.. All.SelectMany(kind => kind.GeneratedTypes).Distinct()],
            [.. All.SelectMany(kind => kind.WatchedTypes).Distinct()]
        )
    );

    /// <summary>
    /// All kinds in apply order, in which a kind precedes the kinds that reference it. Deletions use the reverse order.
    /// </summary>
    public static ImmutableArray<KindDefinition> All => Registry.All;

    /// <summary>The <see cref="KindDefinition.GeneratedTypes"/> of all kinds, without duplicates.</summary>
    public static ImmutableArray<ResourceType> GeneratedTypes => AllTypes.Value.Generated;

    /// <summary>The <see cref="KindDefinition.WatchedTypes"/> of all kinds, without duplicates.</summary>
    public static ImmutableArray<ResourceType> WatchedTypes => AllTypes.Value.Watched;

    /// <inheritdoc cref="KindRegistry.Add"/>
    public static void Register(KindDefinition kind) => Registry.Add(kind);

    /// <summary>Returns the kind with the given name, or null if the kind is unknown.</summary>
    public static KindDefinition? Find(string kind)
    {
        var index = Registry.IndexOf(kind);
        return index < 0 ? null : All[index];
    }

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
    public static int Rank(string kind)
    {
        var index = Registry.IndexOf(kind);
        return index < 0 ? All.Length : index;
    }

    private sealed record ObjectTypes(ImmutableArray<ResourceType> Generated, ImmutableArray<ResourceType> Watched);

    /// <summary>Returns the types of the resources that are applied in a server of the kind.</summary>
    public static ImmutableArray<ResourceType> AppliedIn(string serverKind) =>
        [
            .. from kind in All
            where kind.Category == KindCategory.ServerObject && kind.Parent?.Kinds.Contains(serverKind) == true
            select kind.Type,
        ];
}
