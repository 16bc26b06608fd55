using System.Collections.Immutable;
using System.Text.Json;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// The fields of an AdmissionReview request that the webhook uses. An instance is valid only as long as the JSON
/// document that it was read from. Source:
/// https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#request.
/// </summary>
internal sealed record ReviewRequest
{
    public required string Uid { get; init; }

    public required Operation Operation { get; init; }

    /// <summary>
    /// The API group of the object. For the scale subresource, the group and kind are those of <c>autoscaling/v1
    /// Scale</c>.
    /// </summary>
    public required string Group { get; init; }

    public required string Kind { get; init; }

    /// <summary>The plural name of the target resource.</summary>
    public required string Resource { get; init; }

    /// <summary>The subresource, or empty if the request targets the resource itself.</summary>
    public required string SubResource { get; init; }

    public required string Namespace { get; init; }

    /// <summary>
    /// The name from the request, or else from the object. The request has no name if the API server generated it, or
    /// for an item of a collection deletion, such as when a namespace is deleted. Empty if the object has no name yet.
    /// </summary>
    public required string Name { get; init; }

    /// <summary>The username that the API server authenticated.</summary>
    public required string User { get; init; }

    public required ImmutableArray<string> Groups { get; init; }

    /// <summary>The further attributes of the user from its authenticator. Undefined if there are none.</summary>
    public JsonElement UserExtra { get; init; }

    public required bool IsDryRun { get; init; }

    /// <summary>
    /// Whether the request deletes the object's dependents first, as with <c>kubectl delete --cascade=foreground</c>.
    /// </summary>
    public required bool IsForegroundDeletion { get; init; }

    /// <summary>Whether the request keeps the object's dependents.</summary>
    public bool IsOrphanDeletion { get; init; }

    /// <summary>The field manager of the write, or empty if the request has none.</summary>
    public required string FieldManager { get; init; }

    /// <summary>The new object. Undefined if there is none.</summary>
    public required JsonElement Object { get; init; }

    /// <summary>The old object. Undefined if there is none.</summary>
    public required JsonElement OldObject { get; init; }

    /// <summary>The webhook's own copy of the old object, which can be of another version. Null if it has none.</summary>
    public KubeObject? CachedObject { get; init; }

    /// <summary>The kind of the object, or null if it is not a GitOpsKafka kind.</summary>
    public ResourceKind? KnownKind => Group == ResourceKinds.Group ? ResourceKinds.Find(Kind) : null;

    /// <summary>
    /// The kind of the resource that a scale request targets, which <see cref="Kind"/> does not identify. Null if it is
    /// not a GitOpsKafka kind.
    /// </summary>
    public ResourceKind? ScaledKind => ResourceKinds.All.FirstOrDefault(kind => kind.Type.Plural == Resource);

    /// <summary>Returns whether the request adds, changes or removes a field.</summary>
    public bool Changes(params ReadOnlySpan<string> path) =>
        (OldObject.At(path), Object.At(path)) switch
        {
            ({ } before, { } after) => !JsonElement.DeepEquals(before, after),
            (null, null) => false,
            _ => true,
        };
}

/// <summary>The operation of an admission request.</summary>
public enum Operation
{
    Create,
    Update,
    Delete,
    Connect,
}
