namespace GitOpsKafka.Core.Planning;

/// <summary>
/// Plans only the first effect of a change, which applies the resource itself. That effect is the same for every kind
/// and needs no server, so a worker applies it before it observes the parent and plans the rest. Pure.
/// </summary>
public static class ResourceWrite
{
    /// <summary>Returns whether the live resource has a manifest, without any drift.</summary>
    public static bool IsApplied(DesiredResource desired, Commit commit, ObservedState observed) =>
        !ResourceDifference.Of(desired, commit, observed).MustApply;

    /// <returns>Null if the live resource is up to date or must not be written.</returns>
    public static Effect.ApplyObject? Plan(DesiredResource desired, Commit commit, ObservedState observed)
    {
        var difference = ResourceDifference.Of(desired, commit, observed);
        var isDeleted = difference.Live is { IsTerminating: true } || (desired.IsUnmanaged && difference.Live is null);
        if (isDeleted || difference.IsOwnedByOtherSource || !difference.MustApply)
            return null;
        return difference.ApplyEffect();
    }
}
