using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Planning.Diffing;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Clusters.Planning;

/// <summary>
/// Recognizes the removals from a pod template that an earlier release did not notice (<see cref="AtomicPodFields"/>).
/// They wait for the next change of the spec, so that an upgrade restarts no node. That change annotates the cluster in
/// the write that stores the spec, so that the removals stay due if the worker crashes. Pure.
/// </summary>
internal static class MissedRemovals
{
    /// <summary>Returns whether the object differs only by such removals, and no change has made them due.</summary>
    public static bool CanWait(ChildDifference child, KafkaCluster cluster, ObservedState observed) =>
        HasOnlyRemovals(child)
        && observed.Find(ResourceKinds.ObjectOf(cluster.Key)) is { } live
        && live.Annotation(MetadataKeys.RemovalsDue) is null;

    /// <summary>Returns whether a new manifest changes the spec. Reverting drift does not count.</summary>
    public static bool ChangesSpec(ResourceDifference difference, KafkaCluster cluster) =>
        !difference.IsManifestApplied
        && (
            difference.Previous is not { } previous
            || ReadableClusters.TryRead(previous) is not { } earlier
            || !JsonElement.DeepEquals(SpecOf(earlier), SpecOf(cluster))
        );

    /// <summary>Adds the annotation to the write of the cluster if the change includes such removals.</summary>
    public static Change MarkAsDue(Change change, ClusterObjects objects)
    {
        if (!objects.Outdated.Any(HasOnlyRemovals))
            return change;
        var key = ResourceKinds.ObjectOf(change.Key);
        return change with { Effects = [.. change.Effects.Select(effect => Annotate(effect, key))] };
    }

    private static Effect Annotate(Effect effect, ObjectKey cluster)
    {
        if (effect is not Effect.ApplyObject apply || apply.Desired.Key != cluster)
            return effect;
        var json = apply.Desired.ToNode();
        json["metadata"]!["annotations"]![MetadataKeys.RemovalsDue] = JsonValue.Create("true");
        return apply with { Desired = KubeObject.Of(cluster.Type, json) };
    }

    private static bool HasOnlyRemovals(ChildDifference child)
    {
        if (child.Live is not { } live || !child.Additions.IsEmpty)
            return false;
        var removals = AtomicPodFields.RemovalsOf(child.Desired, live, MetadataKeys.FieldManager);
        return child.Deltas.All(delta => removals.Any(removal => removal.Path == delta.Path));
    }

    /// <summary>Spells out the open choices, because writing them for a live cluster must restart no node.</summary>
    private static JsonElement SpecOf(KafkaCluster cluster)
    {
        var spec = cluster.Spec;
        var explicitSpec = spec with
        {
            InternalTls = spec.InternalTls,
            Authorization = spec.Authorization,
            Listeners =
            [
                .. spec
                    .Listeners.DefaultIfEmpty(Listener.Plain)
                    .Select(listener => listener with { Tls = listener.Tls, Authentication = listener.Authentication }),
            ],
            Brokers = WithExplicitStorage(spec.Brokers),
            BrokerPools = [.. cluster.Pools().Select(WithExplicitStorage)],
            Controllers = spec.Controllers is { } controllers ? WithExplicitStorage(controllers) : null,
            Zookeeper = spec.Zookeeper is { } servers ? WithExplicitStorage(servers) : null,
        };
        return JsonSerializer.SerializeToElement(explicitSpec, ResourceJson.Options);
    }

    private static T WithExplicitStorage<T>(T role)
        where T : NodeRole => role with { Storage = role.Storage };
}
