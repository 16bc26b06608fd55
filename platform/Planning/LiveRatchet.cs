using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Planning;

/// <summary>
/// Validates desired resources against what has already been applied. A denial that the applied resource has too
/// becomes a warning, so a new or stricter rule does not stop a platform that works. Pure and thread-safe.
/// </summary>
public static class LiveRatchet
{
    /// <summary>Returns the validation function for the resources of a commit.</summary>
    /// <param name="live">Must contain all of our kinds.</param>
    public static Func<Resource, IRelatedResources, ValidationResult> For(Commit commit, ObservedState live) =>
        (resource, related) =>
            Validate(new RuleInput(null, resource, related) { Time = commit.Time, IsFromGit = true }, live);

    /// <summary>Runs all rules, and turns the denials that the applied resource has too into warnings.</summary>
    internal static ValidationResult Validate(RuleInput input, ObservedState live) =>
        Apply(RuleSet.Validate(input), input, live);

    /// <param name="result">The result of all rules for the input.</param>
    internal static ValidationResult Apply(ValidationResult result, RuleInput input, ObservedState live)
    {
        if (result.IsAllowed || LastApplied(input.Subject, live) is not { } applied)
            return result;

        // The applied resource is validated among the live resources. Otherwise a commit that breaks a topic by
        // changing its cluster would pass, because the topic itself is unchanged.
        var before = RuleSet.Validate(input with { New = applied, Related = new LiveRelatedResources(live) });
        return new ValidationResult([.. Ratchet.DowngradeExisting(result.Violations, before.Violations)]);
    }

    /// <returns>Null if no worker has applied the resource, even though it may exist in Kubernetes.</returns>
    private static Resource? LastApplied(Resource desired, ObservedState live)
    {
        var kind = ResourceKinds.Get(desired.GetType().Name);
        var found = live.Find(new ObjectKey(kind.Type, desired.Metadata.Namespace, desired.Metadata.Name));
        var applied = found is null ? null : AppliedObject(found);
        return applied is null ? null : ResourceJson.TryRead(kind, applied.Json, out _);
    }

    private static KubeObject? AppliedObject(KubeObject live)
    {
        if (live.IsTerminating)
            return null;
        return !UnmanagedResources.IsUnmanaged(live) || UnmanagedResources.IsAdopted(live)
            ? live
            : UnmanagedResources.LastApplied(live);
    }
}
