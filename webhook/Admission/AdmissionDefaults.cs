using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Kinds;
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
        if (request is not { Operation: Operation.Create, SubResource: "", KnownKind: IDefaultingKind kind })
            return null;
        var resource = ResourceReader.Read(request.KnownKind, request, request.Object).Resource;
        if (resource is null || resource.Metadata.Labels.ContainsKey(MetadataKeys.Source))
            return null;
        if (!request.Object.TryGetProperty("spec", out var spec))
            return null;
        var patch = new JsonArray([
            .. kind.MissingDefaultsOf(resource, spec).Select(field => Add(field.Path, field.Value)),
        ]);
        return patch.Count == 0 ? null : patch;
    }

    private static JsonObject Add(string path, JsonNode value) =>
        new()
        {
            ["op"] = "add",
            ["path"] = path,
            ["value"] = value,
        };
}
