using GitOpsKafka.Platform.Kinds;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Planning.Diffing;

/// <summary>
/// Finds the <see cref="ForeignFields"/> that a person adds with kubectl. Such a field looks as if it were applied, and
/// unlike an edited field, it is not reverted. Pure.
/// </summary>
public static class ManualFields
{
    private const string ManagerPrefix = "kubectl";

    /// <summary>The fields that take effect without a change, because they are read from the live resource.</summary>
    private static readonly string[] LivePaths =
    [
        "spec.deletionDelay",
        "spec.deletionPolicy",
        "spec.deletionProtection",
        "spec.suspend",
    ];

    /// <summary>Returns the paths of the fields that an update with kubectl adds.</summary>
    public static IEnumerable<string> AddedBetween(KubeObject before, KubeObject after) =>
        !UnmanagedResources.IsUnmanaged(before) && !UnmanagedResources.IsUnmanaged(after)
            ? FindAdditions(before, after).Select(delta => delta.Path)
            : [];

    /// <summary>Returns the paths of the fields that a resource has from an adoption, or from a time without a webhook.</summary>
    public static IEnumerable<string> In(KubeObject live) =>
        !UnmanagedResources.IsUnmanaged(live) && ForeignFields.ExistIn(live)
            ? from delta in FindAdditions(ForeignFields.RemoveFrom(live), live)
            where FieldOwners.Of(live, [delta]).Any(owner => IsKubectl(owner.Manager))
            select delta.Path
            : [];

    public static bool IsKubectl(string fieldManager) =>
        fieldManager.StartsWith(ManagerPrefix, StringComparison.Ordinal);

    private static IEnumerable<FieldDelta> FindAdditions(KubeObject before, KubeObject after)
    {
        var replicas = ResourceKinds.Get(after.Key.Type.Kind).Scale?.SpecReplicas.TrimStart('.');
        return from delta in ObjectDiff.Between(after, before, ManagerPrefix)
            where delta is { Before: null, After: not null } && PathText.IsWithin(delta.Path, "spec")
            where delta.Path != replicas && !LivePaths.Contains(delta.Path)
            select delta;
    }
}
