using GitOpsKafka.Cli.Simulation.Kubernetes.Apply;

namespace GitOpsKafka.Cli.Simulation.Kubernetes;

/// <summary>
/// An object that is about to be stored. Its JSON has no resource version or managed fields, which are added last.
/// </summary>
internal sealed record ObjectDraft(JsonObject Json, ImmutableArray<ManagedFieldsEntry> Managers)
{
    public JsonObject Metadata => Json["metadata"]!.AsObject();

    public static JsonObject Copy(KubeObject live)
    {
        var json = live.ToNode();
        var metadata = json["metadata"]!.AsObject();
        metadata.Remove("resourceVersion");
        metadata.Remove("managedFields");
        return json;
    }

    public KubeObject ToObject(ResourceType type, string version)
    {
        var json = Json.DeepClone().AsObject();
        var metadata = json["metadata"]!.AsObject();
        metadata["resourceVersion"] = version;
        metadata["managedFields"] = new JsonArray([.. Managers.Select(JsonNode (entry) => entry.Write())]);
        return KubeObject.Of(type, json);
    }

    /// <summary>
    /// Returns whether storing this draft would change nothing, in which case the resource version stays the same.
    /// </summary>
    /// <param name="managers">The managers of the live object.</param>
    /// <param name="live">A <see cref="Copy"/> of the live object.</param>
    public bool IsEquivalentTo(ImmutableArray<ManagedFieldsEntry> managers, JsonObject live) =>
        Managers.Length == managers.Length
        && Managers.All(entry => managers.Any(entry.IsEquivalentTo))
        && JsonNode.DeepEquals(Json, live);
}
