using System.Collections;
using System.Runtime.CompilerServices;
using GitOpsKafka.Core.Approvals;

namespace GitOpsKafka.Core.Planning;

/// <summary>An immutable snapshot of what Kubernetes and the other servers report.</summary>
/// <param name="Objects">
/// All objects of the watched types. A missing type is unknown, which is not the same as empty.
/// </param>
public sealed record ObservedState(
    ImmutableDictionary<ResourceType, ImmutableDictionary<ObjectKey, KubeObject>> Objects
)
{
    /// <summary>Up to this number of objects, a scan is faster than an index.</summary>
    private const int MaxScannedObjects = 50;

    private static readonly ConditionalWeakTable<
        ImmutableDictionary<ObjectKey, KubeObject>,
        ILookup<string, KubeObject>
    > ByNamespace = [];

    public static ObservedState Unknown { get; } =
        new(ImmutableDictionary<ResourceType, ImmutableDictionary<ObjectKey, KubeObject>>.Empty);

    /// <summary>For each view type, the result of <see cref="ViewsOf"/>. No entry is empty.</summary>
    private ImmutableDictionary<Type, IDictionary> Views { get; init; } = ImmutableDictionary<Type, IDictionary>.Empty;

    /// <summary>
    /// The resources and generated objects whose deletion was observed and that have not been recreated. An absent
    /// object that is not listed here may never have been created.
    /// </summary>
    public ImmutableDictionary<ObjectKey, ObservedDeletion> Deleted { get; init; } =
        ImmutableDictionary<ObjectKey, ObservedDeletion>.Empty;

    /// <summary>The desired state of the sources other than the one being planned. Only full plans use it.</summary>
    public OtherSources Others { get; init; } = OtherSources.None;

    /// <summary>The state of the source that is planned. Only full plans use it.</summary>
    public HeadState Head { get; init; }

    /// <summary>What users have approved. Only full plans use it.</summary>
    public Consent Consent { get; init; } = Consent.None;

    /// <summary>The image that a worker gives to download containers; null if unknown. Only workers read it.</summary>
    public string? WorkerImageName { get; init; }

    /// <summary>Returns the live object, or null if it does not exist.</summary>
    /// <exception cref="InvalidOperationException">
    /// The type was not observed. This is a bug in the caller, and it never means that the object is absent.
    /// </exception>
    public KubeObject? Find(ObjectKey key) => OfType(key.Type).GetValueOrDefault(key);

    /// <inheritdoc cref="Find(ObjectKey)"/>
    public KubeObject? Find(ResourceKey key) => Find(ResourceKinds.ObjectOf(key));

    /// <summary>Adds or replaces one object. Its type counts as observed afterward.</summary>
    public ObservedState With(KubeObject live) =>
        this with
        {
            Objects = Objects.SetItem(
                live.Key.Type,
                Objects.GetValueOrDefault(live.Key.Type, []).SetItem(live.Key, live)
            ),
        };

    /// <summary>Also returns null if the type was not observed, as in a view that only displays pods.</summary>
    internal KubeObject? FindIfObserved(ObjectKey key) => Objects.GetValueOrDefault(key.Type)?.GetValueOrDefault(key);

    /// <summary>Returns a live resource, or null if it is missing, cannot be parsed or was not observed.</summary>
    internal Resource? ReadIfObserved(ResourceKey key) =>
        FindIfObserved(ResourceKinds.ObjectOf(key)) is { } live ? LiveRelatedResources.Read(live) : null;

    /// <summary>
    /// Returns all live objects of the type. An unobserved one of <see cref="OptionalTypes"/> has none.
    /// </summary>
    /// <exception cref="InvalidOperationException">The type was not observed.</exception>
    public ImmutableDictionary<ObjectKey, KubeObject> OfType(ResourceType type) =>
        Objects.GetValueOrDefault(type)
        ?? (OptionalTypes.All.Contains(type) ? [] : throw new InvalidOperationException($"{type} was not observed"));

    /// <summary>Returns the live objects of the type in one namespace.</summary>
    /// <inheritdoc cref="OfType"/>
    public IEnumerable<KubeObject> InNamespace(ResourceType type, string @namespace)
    {
        var objects = OfType(type);
        return objects.Count <= MaxScannedObjects
            ? objects.Values.Where(live => live.Key.Namespace == @namespace)
            : ByNamespace.GetValue(objects, all => all.Values.ToLookup(live => live.Key.Namespace))[@namespace];
    }

    /// <summary>Returns the objects of this state's types that differ from those of an earlier state.</summary>
    public IEnumerable<(ObjectKey Key, KubeObject? Before, KubeObject? After)> ChangesSince(ObservedState earlier) =>
        Objects.SelectMany(type =>
            SnapshotChanges.Between(earlier.Objects.GetValueOrDefault(type.Key, []), type.Value)
        );

    /// <summary>Returns the servers with a view that the other state lacks, or has as another instance.</summary>
    internal IEnumerable<ResourceKey> ServersWithViewsNotIn(ObservedState other) =>
        from type in Views
        let others = other.Views.GetValueOrDefault(type.Key)
        where others != type.Value
        from ResourceKey server in type.Value.Keys
        where others?.Contains(server) != true || others[server] != type.Value[server]
        select server;

    /// <summary>
    /// Returns the views of one type, by the key of the resource whose server reported them. A missing server is
    /// unknown, which is not the same as empty.
    /// </summary>
    public ImmutableDictionary<ResourceKey, TView> ViewsOf<TView>() =>
        Views.TryGetValue(typeof(TView), out var views)
            ? (ImmutableDictionary<ResourceKey, TView>)views
            : ImmutableDictionary<ResourceKey, TView>.Empty;

    /// <summary>
    /// Returns a copy in which these are all views of their type. Pass the same instance while the views are unchanged,
    /// so that <see cref="IsSameSnapshot"/> recognizes them.
    /// </summary>
    public ObservedState WithViews<TView>(ImmutableDictionary<ResourceKey, TView> views) =>
        this with
        {
            Views = views.IsEmpty ? Views.Remove(typeof(TView)) : Views.SetItem(typeof(TView), views),
        };

    /// <summary>Returns a copy with the view of one server added or replaced.</summary>
    public ObservedState WithView<TView>(ResourceKey server, TView view) =>
        WithViews(ViewsOf<TView>().SetItem(server, view));

    /// <summary>
    /// Returns whether both states consist of the same snapshot instances, and are therefore equal. False does not
    /// imply that they differ. No objects are compared.
    /// </summary>
    public bool IsSameSnapshot(ObservedState other) =>
        Views.Count == other.Views.Count
        && Views.All(type => ReferenceEquals(other.Views.GetValueOrDefault(type.Key), type.Value))
        && ReferenceEquals(Deleted, other.Deleted)
        && ReferenceEquals(Others, other.Others)
        && Head == other.Head
        && ReferenceEquals(Consent, other.Consent)
        && WorkerImageName == other.WorkerImageName
        && Objects.Count == other.Objects.Count
        && Objects.All(type =>
            other.Objects.TryGetValue(type.Key, out var objects) && ReferenceEquals(objects, type.Value)
        );
}
