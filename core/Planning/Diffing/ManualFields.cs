using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Planning.Diffing;

/// <summary>
/// Finds the <see cref="ForeignFields"/> that a person adds with kubectl. Such a field looks as if it were applied, and
/// unlike an edited field, it is not reverted. Pure.
/// </summary>
public static class ManualFields
{
    private const string ManagerPrefix = "kubectl";

    /// <summary>Returns the paths of the fields that an update with kubectl adds, or sets in place of their default.</summary>
    public static IEnumerable<string> AddedBetween(KubeObject before, KubeObject after)
    {
        // While drift is kept, an addition can restore a field of the manifest.
        if (
            UnmanagedResources.IsUnmanaged(before)
            || UnmanagedResources.IsUnmanaged(after)
            || ReportedBlock.Of(before)?.Reason.Code is PolicyGate.DriftReportOnly or Suspension.BlockCode
        )
            return [];

        return from delta in FindChanges(before, after)
            where delta.Before is null || IsDefault(delta)
            select delta.Path;

        // A default has no owner.
        bool IsDefault(FieldDelta delta) =>
            FieldOwners.IsAppliedByUs(before, "spec")
            && !FieldOwners.IsAppliedByUs(before, delta.Path)
            && FieldOwners.Of(before, [delta]).IsEmpty;
    }

    /// <summary>Returns the paths of the fields that a resource has from an adoption, or from a time without a webhook.</summary>
    public static IEnumerable<string> In(KubeObject live) =>
        !UnmanagedResources.IsUnmanaged(live) && ForeignFields.ExistIn(live)
            ? from delta in FindChanges(ForeignFields.RemoveFrom(live), live)
            where FieldOwners.Of(live, [delta]).Any(IsKubectl)
            select delta.Path
            : [];

    public static bool IsKubectl(string fieldManager) =>
        fieldManager.StartsWith(ManagerPrefix, StringComparison.Ordinal);

    private static IEnumerable<FieldDelta> FindChanges(KubeObject before, KubeObject after)
    {
        // The suspension of a source and a number of replicas take effect without a commit.
        var kind = ResourceKinds.Get(after.Key.Type.Kind);
        var exempt = kind.Category == KindCategory.Source ? "spec.suspend" : kind.Scale?.SpecReplicas.TrimStart('.');
        return from delta in ObjectDiff.Between(after, before, ManagerPrefix)
            where delta.After is not null && PathText.IsWithin(delta.Path, "spec")
            where delta.Path != exempt
            select delta;
    }
}
