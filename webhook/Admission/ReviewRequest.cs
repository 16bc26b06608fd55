namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// The fields of an AdmissionReview request that the webhook uses. An instance is valid only as long as the JSON
/// document that it was read from. Source:
/// https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#request.
/// </summary>
/// <param name="Json">The field <c>request</c> of the review.</param>
internal sealed record ReviewRequest(JsonElement Json, string Uid, Operation Operation, string Kind)
{
    /// <summary>
    /// The API group of the object. For the scale subresource, the group and kind are those of <c>autoscaling/v1
    /// Scale</c>.
    /// </summary>
    public string Group { get; } = Json.At("kind")?.Text("group") ?? "";

    /// <summary>The plural name of the target resource.</summary>
    public string Resource { get; } = Json.At("resource")?.Text("resource") ?? "";

    /// <summary>The subresource, or empty if the request targets the resource itself.</summary>
    public string SubResource { get; } = Json.Text("subResource") ?? "";

    public string Namespace { get; } = Json.Text("namespace") ?? "";

    /// <summary>
    /// The name from the request, or else from the object. The request has no name if the API server generated it, or
    /// for an item of a collection deletion, such as when a namespace is deleted. Empty if the object has no name yet.
    /// </summary>
    public string Name { get; } =
        Json.Text("name") is { Length: > 0 } name
            ? name
            : Json.At("object", "metadata")?.Text("name") ?? Json.At("oldObject", "metadata")?.Text("name") ?? "";

    /// <summary>The username that the API server authenticated.</summary>
    public string User { get; } = Json.At("userInfo")?.Text("username") ?? "";

    public ImmutableArray<string> Groups { get; } =
    [
        .. from item in Json.At("userInfo", "groups").Items()
        where item.ValueKind == JsonValueKind.String
        select item.GetString()!,
    ];

    /// <summary>The further attributes of the user from its authenticator. Undefined if there are none.</summary>
    public JsonElement UserExtra { get; } = FieldOf(Json, "userInfo", "extra");

    public bool IsDryRun { get; } = Json.At("dryRun")?.ValueKind == JsonValueKind.True;

    /// <summary>
    /// Whether the request deletes the object's dependents first, as with <c>kubectl delete --cascade=foreground</c>.
    /// </summary>
    public bool IsForegroundDeletion { get; } = Json.At("options")?.Text("propagationPolicy") == "Foreground";

    /// <summary>Whether the request keeps the object's dependents.</summary>
    public bool IsOrphanDeletion { get; } = Json.At("options")?.Text("propagationPolicy") == "Orphan";

    /// <summary>The field manager of the write, or empty if the request has none.</summary>
    public string FieldManager { get; } = Json.At("options")?.Text("fieldManager") ?? "";

    /// <summary>The new object. Undefined if there is none.</summary>
    public JsonElement Object { get; } = FieldOf(Json, "object");

    /// <summary>The old object. Undefined if there is none.</summary>
    public JsonElement OldObject { get; } = FieldOf(Json, "oldObject");

    /// <summary>The kind of the object, or null if it is not a GitOpsKafka kind.</summary>
    public ResourceKind? KnownKind => Group == ResourceKinds.Group ? ResourceKinds.Find(Kind) : null;

    /// <summary>
    /// The kind of the resource that a scale request targets, which <see cref="Kind"/> does not identify. Null if it is
    /// not a GitOpsKafka kind.
    /// </summary>
    public ResourceKind? ScaledKind => ResourceKinds.All.FirstOrDefault(kind => kind.Type.Plural == Resource);

    /// <summary>
    /// Whether the object is being deleted. The check reads the JSON of the old object, which a client cannot forge and
    /// which works even if the object no longer matches the resource types.
    /// </summary>
    public bool IsTerminating => OldObject.At("metadata", "deletionTimestamp")?.ValueKind == JsonValueKind.String;

    public bool IsOfType(ResourceType type) => Group == type.Group && Kind == type.Kind;

    /// <summary>Returns whether the request adds, changes or removes a field.</summary>
    public bool Changes(params ReadOnlySpan<string> path) =>
        (OldObject.At(path), Object.At(path)) switch
        {
            ({ } before, { } after) => !JsonElement.DeepEquals(before, after),
            (null, null) => false,
            _ => true,
        };

    private static JsonElement FieldOf(JsonElement json, params ReadOnlySpan<string> path) =>
        json.At(path) is { ValueKind: not JsonValueKind.Null } value ? value : default;
}

/// <summary>The operation of an admission request.</summary>
public enum Operation
{
    Create,
    Update,
    Delete,
    Connect,
}
