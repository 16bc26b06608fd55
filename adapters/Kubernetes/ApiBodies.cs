using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Objects;

namespace GitOpsKafka.Adapters.Kubernetes;

/// <summary>Builds request bodies as UTF-8 JSON. Thread-safe.</summary>
internal static class ApiBodies
{
    /// <summary>Builds the body that creates or applies an object.</summary>
    /// <param name="served">The object's type in the version that the server serves.</param>
    public static byte[] ForObject(KubeObject desired, ResourceType served) =>
        JsonMarshal.GetRawUtf8Value(ApiVersions.WithApiVersion(desired.Json, served)).ToArray();

    /// <summary>
    /// Builds a status apply with only the identity and the status. The field manager would take ownership of any other
    /// field.
    /// </summary>
    public static byte[] ForStatus(KubeObject desired, ResourceType served) =>
        ToUtf8(
            new JsonObject
            {
                ["apiVersion"] = served.ApiVersion,
                ["kind"] = desired.Key.Type.Kind,
                ["metadata"] = new JsonObject { ["name"] = desired.Key.Name, ["namespace"] = desired.Key.Namespace },
                ["status"] = desired.At("status") is { } status
                    ? JsonNode.Parse(status.GetRawText())
                    : new JsonObject(),
            }
        );

    /// <summary>Builds the DeleteOptions.</summary>
    /// <param name="orphanDependents">Whether to keep the objects that the deleted object owns.</param>
    public static byte[] ForDelete(string? uid, bool orphanDependents = false)
    {
        var options = new JsonObject
        {
            ["apiVersion"] = "v1",
            ["kind"] = "DeleteOptions",
            ["propagationPolicy"] = orphanDependents ? "Orphan" : "Background",
        };
        if (uid is not null)
            options["preconditions"] = new JsonObject { ["uid"] = uid };
        return ToUtf8(options);
    }

    /// <summary>
    /// Builds a patch that removes a finalizer. It includes the UID, so the server rejects it if the object was
    /// recreated. The server also rejects it if it would restore a finalizer that was removed in the meantime.
    /// </summary>
    public static byte[] ForFinalizerRemoval(KubeObject live, string finalizer) =>
        ToUtf8(
            new JsonObject
            {
                ["metadata"] = new JsonObject
                {
                    ["uid"] = live.Uid,
                    ["finalizers"] = live.FinalizersWithout(finalizer),
                },
            }
        );

    /// <summary>
    /// Builds a patch that replaces the managed fields. It includes the resource version, so the server rejects it if
    /// the object was modified and may have other field managers.
    /// </summary>
    public static byte[] ForManagedFields(KubeObject live, JsonArray managedFields) =>
        ToUtf8(
            new JsonObject
            {
                ["metadata"] = new JsonObject
                {
                    ["uid"] = live.Uid,
                    ["resourceVersion"] = live.ResourceVersion,
                    ["managedFields"] = managedFields.DeepClone(),
                },
            }
        );

    private static byte[] ToUtf8(JsonObject body) => Encoding.UTF8.GetBytes(body.ToJsonString());
}
