using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Kinds.Clusters.Topology;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Clusters.Quotas;

/// <summary>
/// The annotation that lists the quota entities that a cluster resource has declared, so that the worker removes only
/// those. Pure.
/// </summary>
public static class ManagedQuotas
{
    public const string Annotation = MetadataKeys.Prefix + "quotas";

    /// <summary>
    /// Returns the recorded entities. A value that was edited and is unreadable records none. A cluster cannot declare
    /// the quota of a named user, so such an entry is not from a worker, and must not remove that quota.
    /// </summary>
    public static ImmutableHashSet<QuotaEntity> Of(KubeObject live) =>
        [
            .. (AnnotationJson.TryRead<ClientQuota[]>(live.Annotation(Annotation)) ?? [])
                .Where(quota => quota is { User: null or ClientQuota.Default } or { ClientId: not null })
                .Select(quota => quota.ToEntity()),
        ];

    /// <summary>Returns the metadata that records the entities, which has no annotation if there are none.</summary>
    public static JsonObject ToMetadata(IReadOnlyCollection<QuotaEntity> entities)
    {
        var entries = entities
            .Select(entity => JsonSerializer.Serialize(ClientQuota.Of(entity, QuotaLimits.None), ResourceJson.Options))
            .Order(StringComparer.Ordinal);
        return entities.Count == 0
            ? []
            : new JsonObject { ["annotations"] = new JsonObject { [Annotation] = $"[{string.Join(',', entries)}]" } };
    }
}
