namespace GitOpsKafka.Core.Objects;

/// <summary>
/// A live or rendered Kubernetes object as JSON. The JSON is never modified and does not depend on a pooled document.
/// Immutable and thread-safe.
/// </summary>
public sealed class KubeObject
{
    private KubeObject(ObjectKey key, JsonElement json)
    {
        Key = key;
        Json = json;
        IsTerminating = MetadataField("deletionTimestamp") is not null;
    }

    public ObjectKey Key { get; }

    /// <summary>The JSON, without the <see cref="SharedManagedFields"/>, which <see cref="At"/> returns.</summary>
    public JsonElement Json { get; }

    /// <summary>Null unless the object is from a list or a watch, and of a kind that can have thousands of objects.</summary>
    internal SharedManagedFields? SharedManagedFields { get; private init; }

    /// <summary>
    /// Caches the typed form of the object. A weak table with an entry for each topic would slow down every garbage
    /// collection.
    /// </summary>
    internal object? Parsed { get; set; }

    public string ResourceVersion => MetadataField("resourceVersion") ?? "";

    public string Uid => MetadataField("uid") ?? "";

    /// <summary>The <c>metadata.generation</c>, or 0 if the API server has not set it.</summary>
    public long Generation => Json.At("metadata", "generation")?.GetInt64() ?? 0;

    public LiveStatus Status => new(At("status"));

    /// <summary>The generation that the status describes; null if no controller has reported one.</summary>
    public long? ObservedGeneration =>
        Status.Field("observedGeneration") is { ValueKind: JsonValueKind.Number } observed ? observed.GetInt64() : null;

    /// <summary>Whether the status describes the current spec.</summary>
    public bool IsStatusCurrent => ObservedGeneration == Generation;

    public bool IsTerminating { get; }

    /// <summary>
    /// Wraps the JSON without copying it, so the JSON must not depend on a disposable document (see
    /// <see cref="JsonElement.Clone"/>).
    /// </summary>
    /// <exception cref="FormatException">The object has no <c>metadata.name</c>.</exception>
    public static KubeObject Of(ResourceType type, JsonElement json, SharedManagedFields? managedFields = null)
    {
        var metadata = json.At("metadata") ?? default;
        var name = metadata.Text("name") ?? throw new FormatException($"the {type.Kind} has no metadata.name");
        return new KubeObject(new ObjectKey(type, SharedText.Of(metadata.Text("namespace") ?? ""), name), json)
        {
            SharedManagedFields = managedFields,
        };
    }

    public static KubeObject Of(ResourceType type, JsonNode json) => Of(type, JsonSerializer.SerializeToElement(json));

    public string? Label(string name) => MetadataEntry("labels", name);

    public string? Annotation(string name) => MetadataEntry("annotations", name);

    /// <summary>Returns the value at the path of property names, or null if any of the properties is missing.</summary>
    public JsonElement? At(params ReadOnlySpan<string> path) =>
        path is ["metadata", "managedFields"] && SharedManagedFields is { } shared
            ? shared.WithoutTimes
            : Json.At(path);

    /// <summary>Returns whether the object has an owner reference with the UID.</summary>
    public bool IsOwnedBy(string uid) =>
        At("metadata", "ownerReferences") is { } owners
        && owners.EnumerateArray().Any(owner => owner.GetProperty("uid").ValueEquals(uid));

    /// <summary>Returns <c>metadata.finalizers</c> in their original order, without the given finalizer.</summary>
    public JsonArray FinalizersWithout(string finalizer) =>
        [.. Finalizers.Where(name => !name.ValueEquals(finalizer)).Select(name => (JsonNode)name.GetString()!)];

    public bool HasFinalizer(string finalizer) => Finalizers.Any(name => name.ValueEquals(finalizer));

    public LiveCondition? FindCondition(string type)
    {
        if (Status.Field("conditions") is not { ValueKind: JsonValueKind.Array } conditions)
            return null;
        foreach (var json in conditions.EnumerateArray())
        {
            if (new LiveCondition(json) is var condition && condition.HasType(type))
                return condition;
        }
        return null;
    }

    public LiveCondition? FindTrueCondition(string type) =>
        FindCondition(type) is { } condition && condition.HasStatus("True") ? condition : null;

    /// <summary>Returns whether the condition in <c>status.conditions</c> is True.</summary>
    public bool IsConditionTrue(string type) => IsCondition(type, "True");

    /// <summary>
    /// Returns whether the condition exists in <c>status.conditions</c> and has the status: True, False or Unknown.
    /// </summary>
    public bool IsCondition(string type, string status) => FindCondition(type)?.HasStatus(status) == true;

    /// <summary>
    /// Returns the last transition time of a condition, or null if the condition or its time is missing.
    /// </summary>
    public DateTimeOffset? ConditionSince(string type) => FindCondition(type)?.Since;

    /// <summary>
    /// Returns a partial object for an apply or a merge patch, with one field and the identity of this object. The
    /// identity includes the UID, so the write fails with a conflict if the object was deleted or recreated.
    /// </summary>
    /// <param name="field">A top-level field. If it is <c>metadata</c>, the identity is added to the value.</param>
    public KubeObject ToApplyPatch(string field, JsonObject value)
    {
        var json = Key.Type.NewObject([]);
        json[field] = value;
        var metadata = json["metadata"]!;
        (metadata["name"], metadata["namespace"], metadata["uid"]) = (Key.Name, Key.Namespace, Uid);
        return Of(Key.Type, json);
    }

    /// <summary>Returns the merge patch that sets an annotation of this object, or removes it for null.</summary>
    public KubeObject ToAnnotationPatch(string name, string? value) =>
        ToApplyPatch("metadata", new JsonObject { ["annotations"] = new JsonObject { [name] = value } });

    /// <summary>Returns an entry for the <c>metadata.ownerReferences</c> of an object that this object owns.</summary>
    public JsonObject ToOwnerReference() =>
        new()
        {
            ["apiVersion"] = Key.Type.ApiVersion,
            ["kind"] = Key.Type.Kind,
            ["name"] = Key.Name,
            ["uid"] = Uid,
        };

    /// <summary>Returns a mutable copy of the JSON, with its <see cref="SharedManagedFields"/>.</summary>
    public JsonObject ToNode()
    {
        var json = JsonObject.Create(Json)!.DeepClone().AsObject();
        if (SharedManagedFields is { } shared)
            json["metadata"]!["managedFields"] = shared.ToNode();
        return json;
    }

    public override string ToString() => Key.ToString();

    private IEnumerable<JsonElement> Finalizers => At("metadata", "finalizers").Items();

    private string? MetadataField(string name) => At("metadata")?.Text(name);

    private string? MetadataEntry(string map, string name) => At("metadata", map)?.Text(name);
}
