using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Core.Rules.General;

namespace GitOpsKafka.Core.Planning.Live;

/// <summary>
/// Finds the changes whose result depends on a fact that no manifest has, so that a plan against an assumed state can
/// differ from a live plan. Pure.
/// </summary>
internal static class AssumedFacts
{
    /// <summary>Returns one sentence for each such change, which starts with its key. May be empty.</summary>
    public static IEnumerable<string> Of(Plan plan, Revision revision, ObservedState assumed)
    {
        var context = new RiskContext(assumed, revision);
        foreach (var change in plan.Changes)
        {
            var previous = context.FindLive(change.Key);
            if ((change.Desired?.Value ?? previous) is not { } resource)
                continue;
            List<string> facts =
            [
                .. OfReferences(change, resource, context),
                .. OfHistory(change, assumed),
                .. ResourceKinds.Of(resource).FindLiveFacts(change, previous),
            ];
            if (facts.Count > 0)
                yield return $"{change.Key}: only a live plan knows {string.Join(", and ", facts)}";
        }
    }

    private static IEnumerable<string> OfReferences(Change change, Resource resource, RiskContext context)
    {
        foreach (var reference in ResourceReference.Of(resource))
        {
            var key = ResourceKey.TryOf(reference.Kind, reference.Namespace, reference.Name);
            if (key is not null && context.FindCommitted(key) is null)
                yield return $"the settings and policies of {key}, which is not in these manifests";
        }

        var kind = ResourceKinds.Of(resource);
        var isDeletion = change.Operation == ChangeOperation.Delete;
        if (kind.ParentOf(resource) is { } parent)
        {
            var policy = ServerPolicy.Of(parent, context.Observed);
            if (policy.IsReadOnly || (isDeletion && policy.HasOtherOwners))
                yield return $"whether its object in {parent} exists and was adopted";
        }

        if (resource is IExternalServer)
            yield return "which server it reaches, and how that server differs from the manifests";
        var hasTenants =
            kind is IMultiTenantKind shared
            && context.FindLive(change.Key) is { } previous
            && shared.TenantsOf(previous) is { Count: > 0 };
        if (hasTenants || (isDeletion && ResourceReference.IsReferenced(kind)))
            yield return "which resources of other sources depend on it";
    }

    private static IEnumerable<string> OfHistory(Change change, ObservedState assumed)
    {
        if (change.Desired is not { } desired || assumed.Find(desired.Manifest.Key) is not { } live)
            yield break;
        if (ResourceKinds.Of(desired.Value) is IWorkloadKind workload && workload.IsExternallyScalable(desired.Value))
        {
            var path = Autoscaling.ReplicasPathOf(desired.Value);
            if (desired.Manifest.At(path.Split('.')) is not null && !FieldOwners.IsAppliedByUs(live, path))
                yield return $"whether an autoscaler has changed {path}";
        }
    }
}
