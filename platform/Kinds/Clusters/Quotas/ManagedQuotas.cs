using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Contracts;
using GitOpsKafka.Platform.Kinds.Clusters.Topology;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Clusters.Quotas;

/// <summary>
/// The annotation that lists the quota entities that a cluster resource has declared, so that the worker removes only
/// those. It also has a hash of the limits that Kafka has confirmed, to separate drift from unfinished work. Pure.
/// </summary>
public static class ManagedQuotas
{
    public const string Annotation = MetadataKeys.Prefix + "quotas";

    /// <summary>The state of an entity that may have any limits.</summary>
    public const string Pending = "pending";

    /// <summary>
    /// Returns the state of each recorded entity. A value that was edited and is unreadable records none. A cluster
    /// cannot declare the quota of a named user, so such an entry is not from a worker, and must not remove that quota.
    /// </summary>
    public static ImmutableDictionary<QuotaEntity, string> Of(KubeObject? live) =>
        (AnnotationJson.TryRead<Entry[]>(live?.Annotation(Annotation)) ?? [])
            .Where(entry => entry is { User: null or ClientQuota.Default } or { ClientId: not null })
            .DistinctBy(entry => entry.ToEntity())
            .ToImmutableDictionary(entry => entry.ToEntity(), entry => entry.State ?? Pending);

    /// <summary>Returns the state of an entity whose limits Kafka has confirmed.</summary>
    public static string StateOf(QuotaLimits limits) => TextHash.Of(limits.ToString())[..16];

    /// <summary>Returns the merge patch that records the entities. It removes the annotation if there are none.</summary>
    public static KubeObject ToPatch(KubeObject live, IReadOnlyDictionary<QuotaEntity, string> states) =>
        live.ToAnnotationPatch(Annotation, states.Count == 0 ? null : ToText(states));

    /// <summary>Returns the resource with the record that it has once its quotas are set; empty without any.</summary>
    internal static IEnumerable<KubeObject> AssumeConfirmed(IClusterWithQuotas cluster, KubeObject? live)
    {
        var states = QuotaPlanning
            .LimitsOf(cluster.Quotas)
            .ToDictionary(quota => quota.Key, quota => StateOf(quota.Value));
        if (live is null || states.Count == 0)
            return [];
        var json = live.ToNode();
        (json["metadata"]!["annotations"] ??= new JsonObject())[Annotation] = ToText(states);
        return [KubeObject.Of(live.Key.Type, json)];
    }

    private static string ToText(IReadOnlyDictionary<QuotaEntity, string> states)
    {
        var entries =
            from state in states
            let names = ClientQuota.Of(state.Key, QuotaLimits.None)
            let entry = new Entry(names.User, names.ClientId, names.Ip, state.Value)
            select JsonSerializer.Serialize(entry, ResourceJson.Options);
        return $"[{string.Join(',', entries.Order(StringComparer.Ordinal))}]";
    }

    private sealed record Entry(string? User = null, string? ClientId = null, string? Ip = null, string? State = null)
    {
        public QuotaEntity ToEntity() =>
            new ClientQuota
            {
                User = User,
                ClientId = ClientId,
                Ip = Ip,
            }.ToEntity();
    }
}
