using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Karapace.Rendering;
using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Core.Kinds.Karapace;

/// <summary>
/// The differences between the generated objects of a schema registry or REST proxy and the live objects. Immutable.
/// </summary>
/// <param name="Outdated">The objects that are missing or differ, in apply order.</param>
/// <param name="Obsolete">The objects that were generated for the resource and are no longer needed.</param>
internal sealed record KarapaceObjects(ImmutableArray<ChildDifference> Outdated, ImmutableArray<KubeObject> Obsolete)
{
    public bool AreUpToDate => Outdated.IsEmpty && Obsolete.IsEmpty;

    public static KarapaceObjects Of(
        KarapaceIdentity identity,
        KarapaceRelatedResources related,
        ListenerView listener,
        ObservedState observed
    )
    {
        var desired = KarapaceRenderer.Render(identity, related, listener);
        var obsolete = identity
            .FindGenerated(ClusterRenderer.Types, observed)
            .ExceptBy(desired.Select(child => child.Key), live => live.Key)
            .OrderBy(live => live.Key.ToString());
        return new KarapaceObjects(
            ChildDifference.FindOutdated(desired, observed, identity.Spec.DriftDetection),
            [.. obsolete]
        );
    }

    /// <returns>
    /// Null while a referenced resource does not exist, does not match its schema, or was not observed.
    /// </returns>
    public static KarapaceRelatedResources? FindRelated(KarapaceIdentity identity, ObservedState observed)
    {
        var referenced = KarapaceRelatedResources.ReferencedKeys(identity).Select(observed.ReadIfObserved).ToList();
        return referenced.Contains(null)
            ? null
            : new KarapaceRelatedResources(
                referenced.OfType<KafkaCluster>().Single(),
                referenced.OfType<KafkaUser>().SingleOrDefault(),
                referenced.OfType<SchemaRegistry>().SingleOrDefault()
            );
    }
}
