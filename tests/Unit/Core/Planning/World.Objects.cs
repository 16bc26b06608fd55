namespace GitOpsKafka.Tests.Unit.Core.Planning;

internal sealed partial class World
{
    private readonly Dictionary<ObjectKey, KubeObject> _objects = [];
    private readonly Dictionary<ObjectKey, ObservedDeletion> _deleted = [];

    /// <summary>Edits every matching object, as another client of the API server would.</summary>
    public World Edit(Func<ObjectKey, bool> matches, Action<JsonObject> edit)
    {
        foreach (var key in _objects.Keys.Where(matches).ToList())
        {
            var json = _objects[key].ToNode();
            edit(json);
            _objects[key] = KubeObject.Of(key.Type, json);
        }

        return this;
    }

    public World RemoveWhere(Func<ObjectKey, bool> matches)
    {
        foreach (var key in _objects.Keys.Where(matches).ToList())
            _objects.Remove(key);
        return this;
    }

    /// <summary>Adds an observed StorageClass.</summary>
    public World HasStorageClass(string name, bool allowsExpansion)
    {
        var json = new JsonObject
        {
            ["metadata"] = new JsonObject { ["name"] = name },
            ["allowVolumeExpansion"] = allowsExpansion,
        };
        var storageClass = KubeObject.Of(ResourceType.StorageClasses, json);
        _objects[storageClass.Key] = storageClass;
        return this;
    }

    /// <summary>Marks a pod for a restart, by default as the worker does.</summary>
    public World MarkForRestart(string pod, string reason, string manager = "gitopskafka-worker") =>
        Annotate(ResourceType.Pods, pod, "gitopskafka.io/restart-for", reason)
            .Edit(
                key => key.Type == ResourceType.Pods && key.Name == pod,
                json =>
                    json["metadata"]!["managedFields"] = JsonNode.Parse(
                        $$"""
                        [{"manager": "{{manager}}", "operation": "Update",
                          "fieldsV1": {"f:metadata": {"f:annotations": {"f:gitopskafka.io/restart-for": {} } } } }]
                        """
                    )
            );

    public World Annotate(ResourceType type, string name, string annotation, string value)
    {
        var (key, live) = _objects.Single(entry => entry.Key.Type == type && entry.Key.Name == name);
        var json = live.ToNode();
        json["metadata"]!["annotations"]![annotation] = value;
        _objects[key] = KubeObject.Of(type, json);
        return this;
    }

    /// <summary>
    /// Removes an object. With <paramref name="deletedUid"/>, its deletion was observed under that uid. Otherwise the
    /// object was never observed.
    /// </summary>
    public World Lacks(ResourceType type, string name, string? deletedUid = null)
    {
        var key = _objects.Keys.Single(key => key.Type == type && key.Name == name);
        _objects.Remove(key, out var removed);
        if (deletedUid is not null)
            _deleted[key] = ObservedDeletion.Of(removed!) with { Uid = deletedUid };
        return this;
    }

    private static string Uid(ObjectKey key) => $"uid-of-{key}";

    private void Store(KubeObject desired, Action<JsonObject>? edit)
    {
        var json = desired.ToNode();
        json["metadata"]!["uid"] = Uid(desired.Key);
        json["metadata"]!["generation"] = 1;
        json["status"] = new JsonObject { ["observedGeneration"] = 1 };
        if (desired.Key.Type == ResourceType.StatefulSets)
            json["status"]!["updateRevision"] = "one";
        if (desired.Key.Type.Kind is "KafkaTopic" or "KafkaUser" or "KafkaGroup")
            json["status"]!["conditions"] = JsonNode.Parse(
                """[{"type": "Ready", "status": "True", "reason": "Ready", "message": "ready"}]"""
            );
        edit?.Invoke(json);
        _objects[desired.Key] = KubeObject.Of(desired.Key.Type, json);
    }
}
