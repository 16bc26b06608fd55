namespace GitOpsKafka.Cli.Simulation.Kubernetes.Kinds;

/// <summary>
/// Simulates the API server's defaulting and validation of PVCs. Source:
/// https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/core/validation/validation.go
/// (ValidatePersistentVolumeClaimUpdate).
/// </summary>
internal static class PvcRules
{
    public static void SetDefaults(JsonObject json)
    {
        json.GetOrAddObject("spec").SetDefault("volumeMode", "Filesystem");
        QuantityText.Canonicalize(json.GetOrAddObject("spec")["resources"]);
        json.SetDefault("status", new JsonObject { ["phase"] = "Pending" });
    }

    public static IEnumerable<string> Validate(JsonObject? old, JsonObject json)
    {
        if (json.GetOrAddObject("spec")["accessModes"] is not JsonArray { Count: > 0 })
            yield return "spec.accessModes: Required value: at least 1 access mode is required";
        if (old is null || JsonNode.DeepEquals(old["spec"], json["spec"]))
            yield break;
        if (old["spec"]?["volumeName"] is null && json["spec"]?["volumeName"] is not null)
            yield break;
        if (
            !JsonNode.DeepEquals(ImmutableFields(old), ImmutableFields(json))
            || old.GetOrAddObject("status").Text("phase") != "Bound"
        )
            yield return "spec: Forbidden: spec is immutable after creation except resources.requests for bound claims";
        else if (SizeOf(json) < SizeOf(old))
            yield return "spec.resources.requests.storage: Forbidden: field can not be less than previous value";
    }

    /// <summary>Returns the storage that the PVC requests.</summary>
    public static Quantity SizeOf(JsonObject json) =>
        Quantity.TryParse((json["spec"]?["resources"]?["requests"] as JsonObject)?.Text("storage"), out var size)
            ? size
            : Quantity.Zero;

    private static JsonObject ImmutableFields(JsonObject json)
    {
        var spec = json.GetOrAddObject("spec").DeepClone().AsObject();
        spec.GetOrAddObject("resources").Remove("requests");
        return spec;
    }
}
