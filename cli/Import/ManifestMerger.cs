using GitOpsKafka.Cli.Import.Writing;
using GitOpsKafka.Core.Kinds.Clusters.Quotas;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Karapace.RestProxies;
using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Cli.Import;

/// <summary>Adds to an imported manifest the parts of the existing one that no server can report. Pure.</summary>
internal static class ManifestMerger
{
    private const string DeletionDelay = "deletionDelay";
    private const string PreservedConfig = "preservedConfig";
    private const string Principal = "principal";

    private static readonly string[] ProxyAccessFields = ["authentication", "tls", "userRef"];

    public static ImportedManifest Merge(ImportedManifest imported, ImportedManifest existing)
    {
        // Tidying removes the defaults, which would otherwise take precedence over the existing values.
        var spec = JsonObject.Create(ManifestTidier.Tidy(imported).GetProperty("spec"))!;
        var previous = existing.Spec;
        var determined = ImportedFields.Of(imported.Kind).Except(imported.UnknownFields, StringComparer.Ordinal);
        AddMissing(spec, previous.ExceptBy(determined, field => field.Key, StringComparer.Ordinal));
        if (imported.Kind == ExternalKafkaCluster.KindName && previous["quotas"] is JsonArray quotas)
        {
            foreach (var quota in quotas.OfType<JsonObject>())
            {
                if (!imported.CoversQuota(quota.Deserialize<ClientQuota>(ResourceJson.Options)!.ToEntity()))
                    (spec["quotas"] ??= new JsonArray()).AsArray().Add(quota.DeepClone());
            }
        }

        // The delay is only a default for a new manifest.
        spec[DeletionDelay] = previous[DeletionDelay]?.DeepClone();

        // A repeated import must not undo the user's choice of who may call a proxy or Connect.
        if (
            imported.Kind == RestProxy.KindName
            && !previous.Deserialize<RestProxySpec>(ResourceJson.Options)!.IsAnonymous
        )
        {
            foreach (var field in ProxyAccessFields)
                spec[field] = previous[field]?.DeepClone();
        }

        if (previous["restApi"] is { } restApi)
            spec["restApi"] = restApi.DeepClone();

        // A principal cannot be added to a user, and it excludes the credential that GitOpsKafka manages.
        if (imported.Kind == KafkaUser.KindName && previous[Principal] is null)
            spec.Remove(Principal);
        if (spec["connection"]?["tls"] is { } tls && previous["connection"]?["tls"]?["serverName"] is { } serverName)
            tls["serverName"] ??= serverName.DeepClone();

        // The user has marked these values as secrets that the import did not recognize.
        foreach (var key in previous[PreservedConfig]?.AsArray().GetValues<string>() ?? [])
        {
            if (spec["config"]?.AsObject().Remove(key) == true)
                (spec[PreservedConfig] ??= new JsonArray()).AsArray().Add(JsonValue.Create(key));
        }

        return imported with
        {
            Spec = spec,
            Labels = Merge(imported.Labels, existing.Labels),
            Annotations = Merge(imported.Annotations, existing.Annotations),
        };
    }

    /// <summary>An annotation can suspend a resource, or keep another tool from pruning it.</summary>
    private static Dictionary<string, string> Merge(
        IReadOnlyDictionary<string, string> imported,
        IReadOnlyDictionary<string, string> existing
    ) => imported.UnionBy(existing, entry => entry.Key, StringComparer.Ordinal).ToDictionary(StringComparer.Ordinal);

    private static void AddMissing(JsonObject target, IEnumerable<KeyValuePair<string, JsonNode?>> fields)
    {
        foreach (var (name, value) in fields)
        {
            if (target[name] is JsonObject nested && value is JsonObject nestedFields)
                AddMissing(nested, nestedFields);
            else
                target[name] ??= value?.DeepClone();
        }
    }
}
