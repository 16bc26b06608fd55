using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Karapace.Rendering;

namespace GitOpsKafka.Core.Kinds.Karapace;

/// <summary>
/// Plans one schema registry or REST proxy: the resource, its generated objects and, for a registry, its default
/// compatibility level.
/// </summary>
internal static class KarapacePlanning
{
    public static Change? Plan(ResourceDifference difference, ObservedState observed)
    {
        var identity = KarapaceIdentity.Of(difference.Desired.Value, difference.Live?.Uid ?? "")!;
        if (
            KarapaceRelatedResources
                .ReferencedKeys(identity)
                .Any(key => TerminatingResources.IsBeingDeleted(key, observed))
        )
            return null;
        // A worker applies the resource before it observes the generated objects. Those also cannot be rendered while
        // the cluster or the user is missing.
        if (
            !observed.Objects.ContainsKey(ResourceType.StatefulSets)
            || KarapaceObjects.FindRelated(identity, observed) is not { } related
        )
            return difference.MustApply ? difference.ToChange([], ExternalDifferences.None, null) : null;
        if (KarapaceGuards.Check(identity, related) is { } blocked)
            return difference.ToChange([], ExternalDifferences.None, blocked);
        var objects = KarapaceObjects.Of(identity, related, related.ListenerFor(identity)!, observed);
        var (level, levelDelta) = PlanCompatibility(difference.Desired.Value, observed);

        // A pending level is the rest of an earlier change, not drift. Once the registry responds, a change is needed
        // even if the level is as desired, because only a worker removes the record.
        var isLevelPending =
            observed.Registries.ContainsKey(difference.Desired.Key) && PendingSettings.Exist(difference.Live);
        var isUpToDate = !difference.MustApply && objects.AreUpToDate && level is null && !isLevelPending;
        if (isUpToDate && !IsRejectionReverted(difference, observed))
            return null;

        FieldDelta[] drift = levelDelta is null || isLevelPending ? [] : [levelDelta];
        return difference.ToChange(
            [
                .. objects.Outdated.Select(child => child.ToEffect()),
                .. StatelessRestarts.Plan(objects.Outdated),
                .. objects.Obsolete.Select(live => new Effect.DeleteObject(live.Key, live.Uid)),
                .. level is null ? Array.Empty<Effect>() : [level],
            ],
            difference.IsManifestApplied
                ? ExternalDifferences.Of(objects.Outdated, observed).With(drift)
                : ExternalDifferences.None,
            null
        );
    }

    /// <summary>
    /// Returns whether the status reports a rejection of something that is no longer desired. A registry must have
    /// reported its compatibility level first, because that level may be what was rejected.
    /// </summary>
    private static bool IsRejectionReverted(ResourceDifference difference, ObservedState observed) =>
        difference.WasRejected
        && (difference.Desired.Value is not SchemaRegistry registry || observed.Registries.ContainsKey(registry.Key));

    /// <summary>
    /// Plans the default compatibility level. A level that was set through the registry's API overrides the level that
    /// the pods start with.
    /// </summary>
    private static (SchemaEffect.SetCompatibility? PlanCompatibility, FieldDelta? Delta) PlanCompatibility(
        Resource resource,
        ObservedState observed
    )
    {
        if (
            resource is not SchemaRegistry registry
            || observed.Registries.GetValueOrDefault(registry.Key)?.Compatibility is not { } current
            || current == registry.Spec.Compatibility
        )
            return (null, null);
        return (
            new SchemaEffect.SetCompatibility(null, registry.Spec.Compatibility),
            new FieldDelta("registry.compatibility", ToJson(current), ToJson(registry.Spec.Compatibility))
        );
    }

    private static JsonElement ToJson(SchemaCompatibility level) =>
        JsonSerializer.SerializeToElement(Print.EnumValue(level));
}
