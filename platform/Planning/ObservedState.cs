using System.Collections.Immutable;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Planning;

/// <summary>An immutable snapshot of what Kubernetes and Kafka report.</summary>
/// <param name="Objects">
/// All objects of the watched types. A missing type is unknown, which is not the same as empty.
/// </param>
/// <param name="Topics">
/// The topics of each cluster that responded. A missing cluster is unknown, so no changes are planned for its topics in
/// Kafka.
/// </param>
public sealed record ObservedState(
    ImmutableDictionary<ResourceType, ImmutableDictionary<ObjectKey, KubeObject>> Objects,
    ImmutableDictionary<ResourceKey, ImmutableSortedDictionary<string, TopicView>> Topics
)
{
    public static ObservedState Unknown { get; } =
        new(
            ImmutableDictionary<ResourceType, ImmutableDictionary<ObjectKey, KubeObject>>.Empty,
            ImmutableDictionary<ResourceKey, ImmutableSortedDictionary<string, TopicView>>.Empty
        );

    /// <summary>
    /// The users of each cluster that responded, by name. A missing cluster is unknown, so only its KafkaUser resources
    /// are planned.
    /// </summary>
    public ImmutableDictionary<ResourceKey, ImmutableSortedDictionary<string, UserView>> Users { get; init; } =
        ImmutableDictionary<ResourceKey, ImmutableSortedDictionary<string, UserView>>.Empty;

    /// <summary>
    /// The state of each schema registry that responded. A missing registry is unknown, so only its Schema resources
    /// are planned.
    /// </summary>
    public ImmutableDictionary<ResourceKey, RegistryView> Registries { get; init; } =
        ImmutableDictionary<ResourceKey, RegistryView>.Empty;

    /// <summary>
    /// The broker configuration of each cluster that responded. A missing cluster is unknown, so its brokers are not
    /// reconfigured.
    /// </summary>
    public ImmutableDictionary<ResourceKey, ClusterSettingsView> Settings { get; init; } =
        ImmutableDictionary<ResourceKey, ClusterSettingsView>.Empty;

    /// <summary>
    /// The replica placement of each cluster that was queried. Only clusters whose brokers are being scaled are
    /// queried. A missing cluster is unknown.
    /// </summary>
    public ImmutableDictionary<ResourceKey, KafkaPlacementView> Placements { get; init; } =
        ImmutableDictionary<ResourceKey, KafkaPlacementView>.Empty;

    /// <summary>
    /// The connectors of each KafkaConnect whose workers responded, by name. A missing KafkaConnect is unknown, so only
    /// its KafkaConnector resources are planned.
    /// </summary>
    public ImmutableDictionary<
        ResourceKey,
        ImmutableSortedDictionary<string, ConnectorView>
    > Connectors { get; init; } =
        ImmutableDictionary<ResourceKey, ImmutableSortedDictionary<string, ConnectorView>>.Empty;

    /// <summary>
    /// The resources and generated objects whose deletion was observed and that have not been recreated. An absent
    /// object that is not listed here may never have been created.
    /// </summary>
    public ImmutableDictionary<ObjectKey, ObservedDeletion> Deleted { get; init; } =
        ImmutableDictionary<ObjectKey, ObservedDeletion>.Empty;

    /// <summary>The desired state of the sources other than the one being planned. Only full plans use it.</summary>
    public OtherSources Others { get; init; } = OtherSources.None;

    /// <summary>Returns the live object, or null if it does not exist.</summary>
    /// <exception cref="InvalidOperationException">
    /// The type was not observed. This is a bug in the caller, and it never means that the object is absent.
    /// </exception>
    public KubeObject? Find(ObjectKey key) => OfType(key.Type).GetValueOrDefault(key);

    /// <summary>Returns all live objects of the type.</summary>
    /// <exception cref="InvalidOperationException">The type was not observed.</exception>
    public ImmutableDictionary<ObjectKey, KubeObject> OfType(ResourceType type) =>
        Objects.TryGetValue(type, out var objects)
            ? objects
            : throw new InvalidOperationException($"{type} was not observed");

    /// <summary>
    /// Returns whether both states consist of the same snapshot instances, and are therefore equal. False does not
    /// imply that they differ. No objects are compared.
    /// </summary>
    public bool IsSameSnapshot(ObservedState other) =>
        ReferenceEquals(Topics, other.Topics)
        && ReferenceEquals(Users, other.Users)
        && ReferenceEquals(Registries, other.Registries)
        && ReferenceEquals(Settings, other.Settings)
        && ReferenceEquals(Placements, other.Placements)
        && ReferenceEquals(Connectors, other.Connectors)
        && ReferenceEquals(Deleted, other.Deleted)
        && ReferenceEquals(Others, other.Others)
        && Objects.Count == other.Objects.Count
        && Objects.All(type =>
            other.Objects.TryGetValue(type.Key, out var objects) && ReferenceEquals(objects, type.Value)
        );
}
