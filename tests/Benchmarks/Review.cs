using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Benchmarks;

/// <summary>What an API server sends when somebody writes a resource: the new object, and the old one where there is one.</summary>
internal static class Review
{
    // As Go writes it.
    private static readonly JsonSerializerOptions Json = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    public static byte[] OfCreation(KubeObject wanted) => Of(wanted.Key, null, wanted.ToNode());

    /// <summary>A worker applies a commit that changes a setting.</summary>
    public static byte[] OfCommit(KubeObject stored, string setting, long value)
    {
        var wanted = LargeCluster.Marked(stored.ToNode(), sequence: 2);
        wanted["spec"]!["config"]![setting] = value;
        wanted["metadata"]!["generation"] = stored.Generation + 1;
        wanted["metadata"]!["managedFields"]![0]!["time"] = "2030-01-01T00:00:00Z";
        return Of(stored.Key, stored.ToNode(), wanted, Marks.FieldManager);
    }

    public static byte[] OfLabel(KubeObject stored) => Of(stored, wanted => wanted["metadata"]!["labels"] = new JsonObject { ["team"] = "payments" });

    public static byte[] OfSetting(KubeObject stored, string setting, long value) => Of(stored, wanted => wanted["spec"]!["config"]![setting] = value);

    private static byte[] Of(KubeObject stored, Action<JsonObject> change)
    {
        var wanted = stored.ToNode();
        change(wanted);
        return Of(stored.Key, stored.ToNode(), wanted);
    }

    private static byte[] Of(ObjectKey key, JsonObject? old, JsonObject wanted, string fieldManager = "kubectl") => JsonSerializer.SerializeToUtf8Bytes(
        new JsonObject { ["kind"] = "AdmissionReview", ["apiVersion"] = "admission.k8s.io/v1", ["request"] = Request(key, old, wanted, fieldManager) }, Json);

    private static JsonObject Request(ObjectKey key, JsonObject? old, JsonObject wanted, string fieldManager)
    {
        var ((group, version, plural, kind), @namespace, name) = key;
        return new JsonObject
        {
            ["uid"] = "705ab4f5-6393-11e8-b7cc-42010a800002",
            ["kind"] = new JsonObject { ["group"] = group, ["version"] = version, ["kind"] = kind },
            ["resource"] = new JsonObject { ["group"] = group, ["version"] = version, ["resource"] = plural },
            ["name"] = name,
            ["namespace"] = @namespace,
            ["operation"] = old is null ? "CREATE" : "UPDATE",
            ["userInfo"] = new JsonObject { ["username"] = "ada", ["groups"] = new JsonArray("system:authenticated") },
            ["object"] = wanted,
            ["oldObject"] = old,
            ["dryRun"] = false,
            ["options"] = new JsonObject { ["kind"] = old is null ? "CreateOptions" : "UpdateOptions", ["apiVersion"] = "meta.k8s.io/v1", ["fieldManager"] = fieldManager },
        };
    }
}
