using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Policies;

namespace GitOpsKafka.Core.Planning.Deletions;

/// <summary>An object whose deletion was observed and that has not been recreated. Immutable.</summary>
/// <param name="Uid">The uid of the deleted object.</param>
/// <param name="SourceLabel">For a resource, the value of its source label; null if no source owned it.</param>
/// <param name="DesiredHash">For a resource, the hash of the last applied manifest; null if none was applied.</param>
public sealed record ObservedDeletion(string Uid, string? SourceLabel, string? DesiredHash)
{
    /// <summary>The uid of the object's first owner; null if it had none.</summary>
    public string? OwnerUid { get; init; }

    /// <summary>For a resource, the version that a worker had accepted; otherwise null.</summary>
    public Acceptance? Accepted { get; init; }

    /// <summary>For a resource, the name of the object that it had created or adopted in its server; or null.</summary>
    public string? AdoptedName { get; init; }

    /// <summary>Whether a worker may have marked the resource only to revoke its access before it is recreated.</summary>
    public bool MayBeReleased { get; init; }

    /// <summary>Returns whether the resource was last applied from this manifest.</summary>
    internal bool Had(DesiredResource desired) =>
        DesiredHash == desired.Hash || (MayBeReleased && Accepted!.Covers(desired));

    /// <summary>
    /// Returns whether a generated object was deleted from its present owner. Otherwise it went with an earlier
    /// resource of the same name.
    /// </summary>
    internal bool HasOwnerOf(KubeObject desired) => OwnerUid is null || desired.IsOwnedBy(OwnerUid);

    /// <summary>
    /// Returns the delta that is reported when the object is recreated. Its text is part of the change id.
    /// </summary>
    internal FieldDelta ToDelta(ObjectKey key) =>
        new($"{key}", null, JsonSerializer.SerializeToElement($"recreated; uid {Uid} was deleted"));

    public static ObservedDeletion Of(KubeObject deleted) =>
        new(deleted.Uid, deleted.Label(MetadataKeys.Source), deleted.Annotation(MetadataKeys.DesiredHash))
        {
            Accepted = deleted.Key.Type.Group == ResourceKinds.Group ? Acceptance.Of(deleted) : null,
            AdoptedName =
                deleted.Key.Type.Group == ResourceKinds.Group
                    ? (Declarations.ReadServerObject(deleted) as IServerObject)?.AdoptedName
                    : null,
            MayBeReleased =
                deleted.Key.Type.Group == ResourceKinds.Group
                && ConfirmedDeletions.IsMarked(deleted)
                && ResourceKinds.Get(deleted.Key.Type.Kind).IsRemovedBeforeRecreation(deleted),
            OwnerUid = OwnerReference.AllOf(deleted).FirstOrDefault()?.Uid,
        };
}
