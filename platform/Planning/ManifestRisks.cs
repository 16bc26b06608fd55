using System.Collections.Immutable;
using GitOpsKafka.Platform.Identity;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Planning;

/// <summary>
/// Rates a change by comparing its manifest with the previous one, which needs no server. The planner and the webhook
/// both use it. Pure.
/// </summary>
public static class ManifestRisks
{
    /// <summary>Returns the risks of replacing one valid version of a resource with another.</summary>
    public static IEnumerable<Hazard> Between(Resource previous, Resource desired, ObservedState observed) =>
        Hazard.Combine(ResourceKinds.Of(desired).RateUpdate(previous, desired, observed));

    /// <summary>Adds the risks of the new manifest to the effect that applies it.</summary>
    /// <param name="predecessor">The resource that this plan hands over to the changed one; null if none.</param>
    internal static Change Rate(Change change, Resource? predecessor, ObservedState observed)
    {
        if (FindApply(change) is not { } apply || FindPrevious(change, predecessor, observed) is not { } previous)
            return change;
        return WithHazards(change, apply, [.. Between(previous, change.Desired!.Value, observed)]);
    }

    internal static Change WithHazards(Change change, Effect effect, ImmutableArray<Hazard> hazards) =>
        hazards.IsEmpty
            ? change
            : change with
            {
                Effects = change.Effects.Replace(
                    effect,
                    effect with
                    {
                        RatedHazards = hazards,
                    },
                    ReferenceEqualityComparer.Instance
                ),
            };

    /// <summary>Returns the version of the resource whose spec a change replaces, or null if there is none.</summary>
    internal static KubeObject? FindPreviousVersion(Change change, ObservedState observed)
    {
        if (FindApply(change) is null || observed.Find(ResourceKinds.ObjectOf(change.Key)) is not { } live)
            return null;
        return change.IsUnmanaged ? UnmanagedResources.LastApplied(live) : live;
    }

    /// <summary>A renamed resource replaces the spec of the resource that it takes over from.</summary>
    private static Resource? FindPrevious(Change change, Resource? predecessor, ObservedState observed)
    {
        if (FindPreviousVersion(change, observed) is { } previous)
            return LiveRelatedResources.Read(previous);
        var desired = change.Desired!.Value;
        return change.Operation == ChangeOperation.Create && Declarations.IsServerObject(desired)
            ? predecessor ?? Declarations.FindOthers(desired, observed).MinBy(other => other.Key)
            : null;
    }

    /// <summary>Returns the effect that writes the resource itself, or null if the change has none.</summary>
    internal static Effect.ApplyObject? FindApply(Change change) =>
        change is { Desired: not null, Effects: [Effect.ApplyObject apply, ..] }
        && apply.Desired.Key == ResourceKinds.ObjectOf(change.Key)
            ? apply
            : null;
}
