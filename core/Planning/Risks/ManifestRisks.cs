using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Planning.Risks;

/// <summary>
/// Rates a change by comparing its manifest with the previous one, which needs no server. The planner and the webhook
/// both use it. Pure.
/// </summary>
public static class ManifestRisks
{
    /// <summary>Returns the risks of replacing one valid version of a resource with another.</summary>
    public static IEnumerable<Hazard> Between(Resource previous, Resource desired, ObservedState observed) =>
        Hazard.Combine(Between(previous, desired, new RiskContext(observed, Revision: null)));

    /// <summary>
    /// Adds the risks of the new manifest to the effect that applies it, and to each effect the risks that depend on
    /// the state that it replaces.
    /// </summary>
    /// <param name="predecessor">The resource that this plan hands over to the changed one; null if none.</param>
    internal static Change Rate(Change change, Resource? predecessor, RiskContext context)
    {
        if (change.Effects.IsEmpty || (change.Desired?.Value ?? context.FindLive(change.Key)) is not { } resource)
            return change;
        var kind = ResourceKinds.Of(resource);
        var apply = FindApply(change);
        var effects = change.Effects;
        var contexts = ContextsFor(change, kind.ParentOf(resource), context);
        foreach (var (index, effect) in change.Effects.Index())
        {
            var hazards = contexts.SelectMany(assumed =>
                ReferenceEquals(effect, apply)
                    ? RateManifest(change, predecessor, assumed)
                    : kind.RateEffect(effect, resource, assumed)
            );
            if (Hazard.Combine(hazards).ToImmutableArray() is { IsEmpty: false } combined)
                effects = effects.SetItem(index, effect with { RatedHazards = combined });
        }

        return effects == change.Effects ? change : change with { Effects = effects };
    }

    /// <summary>Returns the version of the resource whose spec a change replaces, or null if there is none.</summary>
    internal static KubeObject? FindPreviousVersion(Change change, ObservedState observed)
    {
        if (FindApply(change) is null || observed.Find(change.Key) is not { } live)
            return null;
        return change.IsUnmanaged ? UnmanagedResources.LastApplied(live) : live;
    }

    /// <summary>
    /// Rates a commit both with and without the <see cref="ForeignFields"/> of the resource and its parent. The server
    /// has such a value only if it was set before Git adopted the resource, which the planner cannot know.
    /// </summary>
    private static RiskContext[] ContextsFor(Change change, ResourceKey? parent, RiskContext context)
    {
        return change.Cause is not Cause.FromDrift && (HasForeignFields(change.Key) || HasForeignFields(parent))
            ? [context, context with { OmitsForeignFields = true }]
            : [context];

        bool HasForeignFields(ResourceKey? key) => key is not null && ForeignFields.ExistIn(context.Observed.Find(key));
    }

    private static IEnumerable<Hazard> RateManifest(Change change, Resource? predecessor, RiskContext context)
    {
        var desired = change.Desired!.Value;
        if (FindPrevious(change, predecessor, context) is { } previous)
            return Between(previous, desired, context);
        return change.Operation == ChangeOperation.Create
            ? ResourceKinds.Of(desired).RateCreation(desired, context)
            : [];
    }

    private static IEnumerable<Hazard> Between(Resource previous, Resource desired, RiskContext context)
    {
        var kind = ResourceKinds.Of(desired);
        var hazards = kind.RateUpdate(previous, desired, context);
        return kind is IMultiTenantKind shared
            ? hazards.Concat(TenantRisks.Between(shared.TenantsOf(previous), shared.TenantsOf(desired)))
            : hazards;
    }

    /// <summary>A renamed resource replaces the spec of the resource that it takes over from.</summary>
    private static Resource? FindPrevious(Change change, Resource? predecessor, RiskContext context)
    {
        if (FindPreviousVersion(change, context.Observed) is { } previous)
            return context.Read(previous);
        var desired = change.Desired!.Value;
        return change.Operation == ChangeOperation.Create && Declarations.IsServerObject(desired)
            ? predecessor ?? Declarations.FindOthers(desired, context.Observed).MinBy(other => other.Key)
            : null;
    }

    /// <summary>Returns the effect that writes the resource itself, or null if the change has none.</summary>
    internal static Effect.ApplyObject? FindApply(Change change) =>
        change is { Desired: not null, Effects: [Effect.ApplyObject apply, ..] }
        && apply.Desired.Key == ResourceKinds.ObjectOf(change.Key)
            ? apply
            : null;
}
