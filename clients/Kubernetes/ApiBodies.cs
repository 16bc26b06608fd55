using System.Runtime.InteropServices;
using System.Text.Json.Serialization;

namespace GitOpsKafka.Clients.Kubernetes;

/// <summary>Builds the JSON bodies of requests. Thread-safe.</summary>
internal static class ApiBodies
{
    private static readonly JsonSerializerOptions Options = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    /// <summary>Builds the body that creates or applies an object.</summary>
    /// <param name="served">The object's type in the version that the server serves.</param>
    public static byte[] ForObject(KubeObject desired, ResourceType served) =>
        JsonMarshal.GetRawUtf8Value(ApiVersions.WithApiVersion(desired.Json, served)).ToArray();

    /// <summary>
    /// Builds a status apply with only the identity, the precondition and the status. The field manager would take
    /// ownership of any other field.
    /// </summary>
    public static byte[] ForStatus(KubeObject desired, ResourceType served)
    {
        var resourceVersion = desired.ResourceVersion.Length > 0 ? desired.ResourceVersion : null;
        return ToUtf8(
            new
            {
                apiVersion = served.ApiVersion,
                kind = desired.Key.Type.Kind,
                metadata = new
                {
                    name = desired.Key.Name,
                    @namespace = desired.Key.Namespace,
                    resourceVersion,
                },
                status = (object?)desired.Status.Json ?? new JsonObject(),
            }
        );
    }

    /// <summary>
    /// Builds a JSON patch that replaces the status. The server responds with a conflict if the resource has another
    /// version.
    /// </summary>
    public static byte[] ForStatusReplacement(JsonObject status, string resourceVersion)
    {
        PatchOperation[] patch =
        [
            new("replace", "/metadata/resourceVersion", resourceVersion),
            new("add", "/status", status),
        ];
        return ToUtf8(patch);
    }

    /// <summary>Prepares JSON for a server-side apply, which the API server parses as YAML.</summary>
    public static byte[] ToYaml(byte[] json)
    {
        if (json.AsSpan().IndexOf(@"\uD"u8) < 0 && json.AsSpan().IndexOf(@"\ud"u8) < 0)
            return json;
        return Encoding.UTF8.GetBytes(YamlText.FromJson(Encoding.UTF8.GetString(json)));
    }

    /// <summary>Builds the DeleteOptions.</summary>
    /// <param name="orphanDependents">Whether to keep the objects that the deleted object owns.</param>
    public static object ForDelete(string? uid, bool orphanDependents = false, long? graceSeconds = null) =>
        new
        {
            apiVersion = "v1",
            kind = "DeleteOptions",
            propagationPolicy = orphanDependents ? "Orphan" : "Background",
            preconditions = uid is null ? null : new { uid },
            gracePeriodSeconds = graceSeconds,
        };

    /// <summary>
    /// Builds a patch that removes a finalizer. It includes the UID, so the server rejects it if the object was
    /// recreated. The server also rejects it if it would restore a finalizer that was removed in the meantime.
    /// </summary>
    public static JsonObject ForFinalizerRemoval(KubeObject live, string finalizer) =>
        new()
        {
            ["metadata"] = new JsonObject { ["uid"] = live.Uid, ["finalizers"] = live.FinalizersWithout(finalizer) },
        };

    /// <summary>
    /// Builds a patch that replaces the managed fields. It includes the resource version, so the server rejects it if
    /// the object was modified and may have other field managers.
    /// </summary>
    public static JsonObject ForMetadata(KubeObject live, string field, JsonArray items) =>
        new()
        {
            ["metadata"] = new JsonObject
            {
                ["uid"] = live.Uid,
                ["resourceVersion"] = live.ResourceVersion,
                [field] = items.DeepClone(),
            },
        };

    /// <summary>Omits null properties. Nulls in a JSON node stay, because a merge patch needs them.</summary>
    public static byte[] ToUtf8(object body) => JsonSerializer.SerializeToUtf8Bytes(body, Options);

    private sealed record PatchOperation(string Op, string Path, object Value);
}
