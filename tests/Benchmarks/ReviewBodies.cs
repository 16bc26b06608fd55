using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Benchmarks;

/// <summary>
/// Builds the AdmissionReview that an API server sends for a write. It contains the new object and, for an update, the
/// old object.
/// </summary>
internal static class ReviewBodies
{
    // Escapes strings as Go does.
    private static readonly JsonSerializerOptions Json = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static byte[] ForCreate(KubeObject desired) => Build(desired.Key, null, desired.ToNode());

    /// <summary>Builds the request for a worker that applies a commit that changes one setting.</summary>
    public static byte[] ForCommit(KubeObject live, string setting, long value)
    {
        var desired = LargeCluster.WithCommitMetadata(live.ToNode(), sequence: 2);
        desired["spec"]!["config"]![setting] = value;
        desired["metadata"]!["generation"] = live.Generation + 1;
        desired["metadata"]!["managedFields"]![0]!["time"] = "2030-01-01T00:00:00Z";
        return Build(live.Key, live.ToNode(), desired, MetadataKeys.FieldManager);
    }

    public static byte[] ForLabelChange(KubeObject live) =>
        Build(live, desired => desired["metadata"]!["labels"] = new JsonObject { ["team"] = "payments" });

    public static byte[] ForSettingChange(KubeObject live, string setting, long value) =>
        Build(live, desired => desired["spec"]!["config"]![setting] = value);

    private static byte[] Build(KubeObject live, Action<JsonObject> change)
    {
        var desired = live.ToNode();
        change(desired);
        return Build(live.Key, live.ToNode(), desired);
    }

    private static byte[] Build(ObjectKey key, JsonObject? old, JsonObject desired, string fieldManager = "kubectl") =>
        JsonSerializer.SerializeToUtf8Bytes(
            new JsonObject
            {
                ["kind"] = "AdmissionReview",
                ["apiVersion"] = "admission.k8s.io/v1",
                ["request"] = BuildRequest(key, old, desired, fieldManager),
            },
            Json
        );

    private static JsonObject BuildRequest(ObjectKey key, JsonObject? old, JsonObject desired, string fieldManager)
    {
        var ((group, version, plural, kind), @namespace, name) = key;
        return new JsonObject
        {
            ["uid"] = "705ab4f5-6393-11e8-b7cc-42010a800002",
            ["kind"] = new JsonObject
            {
                ["group"] = group,
                ["version"] = version,
                ["kind"] = kind,
            },
            ["resource"] = new JsonObject
            {
                ["group"] = group,
                ["version"] = version,
                ["resource"] = plural,
            },
            ["name"] = name,
            ["namespace"] = @namespace,
            ["operation"] = old is null ? "CREATE" : "UPDATE",
            ["userInfo"] = new JsonObject { ["username"] = "ada", ["groups"] = new JsonArray("system:authenticated") },
            ["object"] = desired,
            ["oldObject"] = old,
            ["dryRun"] = false,
            ["options"] = new JsonObject
            {
                ["kind"] = old is null ? "CreateOptions" : "UpdateOptions",
                ["apiVersion"] = "meta.k8s.io/v1",
                ["fieldManager"] = fieldManager,
            },
        };
    }
}
