namespace GitOpsKafka.Cli.Simulation.Kubernetes.Apply;

/// <summary>
/// Describes how the lists and maps of a type are merged: by key, as a set or atomically. A path consists of field
/// names joined by dots, and list items add no segment. Source: the <c>x-kubernetes-list-*</c> and
/// <c>x-kubernetes-map-type</c> extensions in
/// https://github.com/kubernetes/kubernetes/blob/master/api/openapi-spec/swagger.json. Thread-safe.
/// </summary>
internal sealed class FieldRules(ResourceType type)
{
    private static readonly string[] ByName = ["name"];

    private static readonly Dictionary<string, string[]> PodLists = new(StringComparer.Ordinal)
    {
        ["containers"] = ByName,
        ["initContainers"] = ByName,
        ["ephemeralContainers"] = ByName,
        ["env"] = ByName,
        ["volumes"] = ByName,
        ["imagePullSecrets"] = ByName,
        ["volumeMounts"] = ["mountPath"],
        ["volumeDevices"] = ["devicePath"],
        ["hostAliases"] = ["ip"],
        ["topologySpreadConstraints"] = ["topologyKey", "whenUnsatisfiable"],
    };

    private static readonly HashSet<string> AtomicObjects = new(
        [
            "nodeSelector",
            "imagePullSecrets",
            "fieldRef",
            "resourceFieldRef",
            "configMapKeyRef",
            "secretKeyRef",
            "labelSelector",
            "matchLabels",
            "selector",
        ],
        StringComparer.Ordinal
    );

    private readonly bool _isCustomResource = type.Group == ResourceKinds.Group;
    private readonly bool _isService = type == ResourceType.Services;

    /// <returns>The merge keys of the list; empty for a set; null for an atomic list.</returns>
    public string[]? MergeKeysOf(string path) =>
        path switch
        {
            ".metadata.ownerReferences" => ["uid"],
            ".metadata.finalizers" => [],
            ".status.conditions" => ["type"],
            _ when _isCustomResource => CustomResourceKeysOf(path),
            ".spec.ports" when _isService => ["port", "protocol"],
            _ when path.EndsWith(".ports", StringComparison.Ordinal) => ["containerPort", "protocol"],
            _ => PodLists.GetValueOrDefault(FieldOf(path)),
        };

    /// <summary>
    /// Returns whether the object at the path is replaced as a whole. For example, the labels of a selector are never
    /// merged.
    /// </summary>
    public bool IsAtomic(string path) =>
        path == ".metadata.ownerReferences"
        || (
            !_isCustomResource
            && AtomicObjects.Contains(FieldOf(path))
            && path.Contains(".spec", StringComparison.Ordinal)
        );

    /// <summary>Returns the fields of a map or the items of a keyed list, in their order.</summary>
    /// <returns>Null if the value is replaced as a whole.</returns>
    /// <exception cref="FormatException">A keyed list has an item without a key, or duplicate keys.</exception>
    public List<ChildField>? ChildrenOf(JsonNode? value, string path) =>
        value switch
        {
            JsonObject map when !IsAtomic(path) =>
            [
                .. map.Select(entry => new ChildField("f:" + entry.Key, entry.Value, $"{path}.{entry.Key}")),
            ],
            JsonArray list when MergeKeysOf(path) is { } keys => ListItems
                .Of(list, keys, path)
                .ConvertAll(item => new ChildField(item.Step, item.Item, path, IsItem: true)),
            _ => null,
        };

    private static string FieldOf(string path) => path[(path.LastIndexOf('.') + 1)..];

    /// <summary>A status has one writer apart from its conditions, so its other lists can count as atomic.</summary>
    private string[]? CustomResourceKeysOf(string path) =>
        path.StartsWith(".spec.", StringComparison.Ordinal) && MergeKeys.Of(type, FieldOf(path)) is [var key]
            ? [key.Name]
            : null;
}

/// <summary>A field of a map, or an item of a keyed list.</summary>
/// <param name="Step">Its name in the <c>fieldsV1</c> notation.</param>
internal sealed record ChildField(string Step, JsonNode? Value, string Path, bool IsItem = false);
