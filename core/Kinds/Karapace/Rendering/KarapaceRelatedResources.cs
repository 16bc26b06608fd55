using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Karapace.RestProxies;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Rotations;

namespace GitOpsKafka.Core.Kinds.Karapace.Rendering;

/// <summary>
/// The resources that the pods of a schema registry or REST proxy connect to, and the user that they connect as.
/// Immutable.
/// </summary>
/// <param name="User">Null if the pods connect anonymously.</param>
/// <param name="Registry">The schema registry of a proxy, or null if it has none.</param>
internal sealed record KarapaceRelatedResources(
    KafkaCluster Cluster,
    KafkaUser? User = null,
    SchemaRegistry? Registry = null
)
{
    /// <summary>Whether the user name changes with each password, so that the pods must read both together.</summary>
    public bool HasRotatingUserName =>
        User is { Spec.Authentication.Type: ListenerAuthenticationType.ScramSha512 } user
        && RotationNames.AreUsedBy(user, user.Status?.Credentials);

    /// <summary>Returns the resources that must exist before the pods can be rendered.</summary>
    public static IEnumerable<ResourceKey> ReferencedKeys(KarapaceIdentity identity)
    {
        yield return ResourceKey.Of(KafkaCluster.KindName, identity.Namespace, identity.Spec.ClusterRef.Name);
        if (!identity.ForwardsClientCredentials && identity.Spec.UserRef is { } user)
            yield return ResourceKey.Of(KafkaUser.KindName, identity.Namespace, user.Name);
        if (identity.Spec is RestProxySpec { SchemaRegistryRef: { } registry })
            yield return ResourceKey.Of(SchemaRegistry.KindName, identity.Namespace, registry.Name);
    }

    /// <summary>
    /// Returns the first internal listener whose authentication type matches that of the pods, or null if there is
    /// none.
    /// </summary>
    public ListenerView? ListenerFor(KarapaceIdentity identity)
    {
        var type = identity.ForwardsClientCredentials
            ? ListenerAuthenticationType.ScramSha512
            : User?.Spec.Authentication?.Type;
        return new ClusterIdentity(Cluster, "").Listeners.FirstOrDefault(listener =>
            !listener.IsExternal && listener.Spec.Authentication?.Type == type
        );
    }
}
