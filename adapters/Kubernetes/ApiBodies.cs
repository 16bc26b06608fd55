using System.Buffers;
using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Objects;

namespace GitOpsKafka.Adapters.Kubernetes;

/// <summary>Builds the JSON bodies of requests. Thread-safe.</summary>
internal static class ApiBodies
{
    /// <summary>Holds a typical status. A writer that runs out of space adds at least 4 KiB.</summary>
    private const int InitialBufferBytes = 2048;

    /// <summary>Builds the body that creates or applies an object.</summary>
    /// <param name="served">The object's type in the version that the server serves.</param>
    public static byte[] ForObject(KubeObject desired, ResourceType served) =>
        JsonMarshal.GetRawUtf8Value(ApiVersions.WithApiVersion(desired.Json, served)).ToArray();

    /// <summary>
    /// Builds a status apply with only the identity, the precondition and the status. The field manager would take
    /// ownership of any other field.
    /// </summary>
    public static byte[] ForStatus(KubeObject desired, ResourceType served) =>
        Write(writer =>
        {
            writer.WriteStartObject();
            writer.WriteString("apiVersion"u8, served.ApiVersion);
            writer.WriteString("kind"u8, desired.Key.Type.Kind);
            writer.WriteStartObject("metadata"u8);
            writer.WriteString("name"u8, desired.Key.Name);
            writer.WriteString("namespace"u8, desired.Key.Namespace);
            if (desired.ResourceVersion.Length > 0)
                writer.WriteString("resourceVersion"u8, desired.ResourceVersion);
            writer.WriteEndObject();
            writer.WritePropertyName("status"u8);
            if (desired.Status.Json is { } status)
                status.WriteTo(writer);
            else
                writer.WriteRawValue("{}"u8);
            writer.WriteEndObject();
        });

    /// <summary>
    /// Builds a JSON patch that replaces the status. The server responds with a conflict if the resource has another
    /// version.
    /// </summary>
    public static byte[] ForStatusReplacement(JsonObject status, string resourceVersion) =>
        ToUtf8(
            new JsonArray(
                new JsonObject
                {
                    ["op"] = "replace",
                    ["path"] = "/metadata/resourceVersion",
                    ["value"] = resourceVersion,
                },
                new JsonObject
                {
                    ["op"] = "add",
                    ["path"] = "/status",
                    ["value"] = status.DeepClone(),
                }
            )
        );

    /// <summary>Builds the DeleteOptions.</summary>
    /// <param name="orphanDependents">Whether to keep the objects that the deleted object owns.</param>
    public static JsonObject ForDelete(string? uid, bool orphanDependents = false, long? graceSeconds = null)
    {
        var options = new JsonObject
        {
            ["apiVersion"] = "v1",
            ["kind"] = "DeleteOptions",
            ["propagationPolicy"] = orphanDependents ? "Orphan" : "Background",
        };
        if (uid is not null)
            options["preconditions"] = new JsonObject { ["uid"] = uid };
        if (graceSeconds is not null)
            options["gracePeriodSeconds"] = graceSeconds;
        return options;
    }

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

    public static byte[] ToUtf8(JsonNode body) => Write(writer => body.WriteTo(writer));

    private static byte[] Write(Action<Utf8JsonWriter> write)
    {
        var buffer = new ArrayBufferWriter<byte>(InitialBufferBytes);
        using (var writer = new Utf8JsonWriter(buffer))
            write(writer);
        return buffer.WrittenSpan.ToArray();
    }
}
