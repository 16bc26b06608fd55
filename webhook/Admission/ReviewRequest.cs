using System.Collections.Immutable;
using System.Text.Json;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// The request of an AdmissionReview, as far as we look at it. Valid only as long as the document it was read from.
/// Source: https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#request.
/// </summary>
internal sealed record ReviewRequest
{
    public required string Uid { get; init; }

    public required Operation Operation { get; init; }

    /// <summary>Group, version and kind of the object: those of <c>autoscaling/v1 Scale</c> for the scale subresource.</summary>
    public required string Group { get; init; }

    public required string Kind { get; init; }

    /// <summary>Plural name of the resource that is written to.</summary>
    public required string Resource { get; init; }

    /// <summary>Empty when the resource itself is written.</summary>
    public required string SubResource { get; init; }

    public required string Namespace { get; init; }

    /// <summary>
    /// That of the object where the request has none: the API server asks so about one whose name it made up, and about each of a collection that is deleted, as
    /// with a namespace. Empty where there is no name yet.
    /// </summary>
    public required string Name { get; init; }

    /// <summary>Who asks, as the API server knows them.</summary>
    public required string User { get; init; }

    public required ImmutableArray<string> Groups { get; init; }

    public required bool IsDryRun { get; init; }

    /// <summary>A deletion that takes what the object owns first: <c>kubectl delete --cascade=foreground</c>.</summary>
    public required bool IsForeground { get; init; }

    /// <summary>By what name the writer owns fields; empty where the request has none.</summary>
    public required string FieldManager { get; init; }

    /// <summary>Undefined where there is none, and where it is among the known parts.</summary>
    public required JsonElement Object { get; init; }

    /// <summary>Undefined where there is none.</summary>
    public required JsonElement OldObject { get; init; }

    public KnownParts Known { get; init; } = KnownParts.None;

    /// <summary>Null where the object is of none of our kinds.</summary>
    public ResourceKind? KnownKind => Group == ResourceKinds.Group ? ResourceKinds.Find(Kind) : null;

    /// <summary>Of the resource whose scale is written, which <see cref="Kind"/> does not tell; null where it is none of ours.</summary>
    public ResourceKind? ScaledKind => ResourceKinds.All.FirstOrDefault(kind => kind.Type.Plural == Resource);
}

/// <summary>Operations of admission.</summary>
public enum Operation
{
    Create,
    Update,
    Delete,
    Connect,
}
