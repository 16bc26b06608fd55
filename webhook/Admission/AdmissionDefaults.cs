using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Rules;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// Computes the defaults for an object that is created outside Git. They depend on other fields, so the CRD schema
/// cannot express them. An object from Git is persisted exactly as committed. See decision 0020.
/// </summary>
internal static class AdmissionDefaults
{
    /// <returns>A JSON patch (RFC 6902) that only adds fields, or null if no default is missing.</returns>
    public static JsonArray? PatchFor(ReviewRequest request)
    {
        if (
            request
            is not {
                Operation: Operation.Create,
                SubResource: "",
                Group: ResourceKinds.Group,
                Kind: KafkaCluster.KindName
            }
        )
            return null;
        if (
            ResourceReader.Read(ResourceKinds.Get(KafkaCluster.KindName), request, request.Object).Resource
                is not KafkaCluster cluster
            || cluster.Metadata.Labels.ContainsKey(MetadataKeys.Source)
        )
            return null;
        var missing = SafeReplication.MissingFrom(cluster).ToArray();
        if (missing.Length == 0 || !request.Object.TryGetProperty("spec", out var spec))
            return null;
        return spec.TryGetProperty("config", out _)
            ? new JsonArray([.. missing.Select(setting => Add($"/spec/config/{setting.Name}", setting.Value))])
            : new JsonArray(
                Add(
                    "/spec/config",
                    new JsonObject(
                        missing.Select(setting => KeyValuePair.Create<string, JsonNode?>(setting.Name, setting.Value))
                    )
                )
            );
    }

    private static JsonObject Add(string path, JsonNode value) =>
        new()
        {
            ["op"] = "add",
            ["path"] = path,
            ["value"] = value,
        };
}
