using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Connect.Rendering;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Rules.General;

namespace GitOpsKafka.Core.Kinds.Connect;

/// <summary>
/// Resolves the resources that a KafkaConnect references, which are needed to render its workers. Pure.
/// </summary>
public static class ConnectReferences
{
    /// <summary>Returns the keys of the referenced resources.</summary>
    public static IEnumerable<ResourceKey> KeysOf(KafkaConnect connect) =>
        ResourceReference
            .Of(connect)
            .Select(reference => ResourceKey.Of(reference.Kind, connect.Metadata.Namespace, reference.Name));

    /// <param name="missing">The first resource that is not available; null if all are available.</param>
    /// <returns>Null while a referenced resource is missing or being deleted.</returns>
    internal static ConnectDependencies? Of(KafkaConnect connect, ObservedState observed, out ResourceKey? missing)
    {
        var found = KeysOf(connect)
            .Select(observed.Find)
            .OfType<KubeObject>()
            .Where(IsUsable)
            .ToDictionary(live => live.Key.Type.Kind, StringComparer.Ordinal);
        missing = KeysOf(connect).FirstOrDefault(key => !found.ContainsKey(key.Kind));
        return missing is not null
            ? null
            : new ConnectDependencies(
                found.GetValueOrDefault(KafkaCluster.KindName) is { } cluster ? ReadableClusters.Read(cluster) : null,
                found.GetValueOrDefault(KafkaUser.KindName) is { } user
                    ? ResourceJson.Read<KafkaUser>(user.Json)
                    : null,
                found.GetValueOrDefault(SchemaRegistry.KindName)?.Status.Url
            );
    }

    /// <summary>
    /// Returns whether the resource can be used. A user needs its Secret and a registry needs its URL. Otherwise the
    /// workers would start without them and then restart.
    /// </summary>
    private static bool IsUsable(KubeObject live) =>
        !live.IsTerminating
        && live.Key.Type.Kind switch
        {
            KafkaCluster.KindName => ReadableClusters.Contains(live),
            KafkaUser.KindName => live.Status.Secret is not null
                && ResourceJson.TryRead<KafkaUser>(live.Json) is not null,
            _ => live.Status.Url is not null,
        };
}
