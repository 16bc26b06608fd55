using GitOpsKafka.Platform.Kinds.Clusters.Planning;
using GitOpsKafka.Platform.Kinds.Karapace.Registries;
using GitOpsKafka.Platform.Kinds.Karapace.Rendering;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Karapace;

/// <summary>
/// Reads the record of a compatibility level that was changed while its registry did not respond. All Kubernetes
/// objects are up to date at that point, so without the record the remaining difference would look like drift. The
/// record is <see cref="PendingSettings.Annotation"/> on the registry's StatefulSet. Pure.
/// </summary>
public static class PendingCompatibility
{
    /// <summary>Returns whether the resource is a registry that has the record.</summary>
    public static bool Exists(Resource resource, ObservedState observed) =>
        StatefulSetOf(resource, observed)?.Annotation(PendingSettings.Annotation) is not null;

    /// <summary>Returns the StatefulSet of a registry. Null if it does not exist, and for other kinds.</summary>
    public static KubeObject? StatefulSetOf(Resource resource, ObservedState observed) =>
        resource is SchemaRegistry && KarapaceIdentity.Of(resource, "") is { } identity
            ? observed.Find(new ObjectKey(ResourceType.StatefulSets, identity.Namespace, identity.Name))
            : null;
}
