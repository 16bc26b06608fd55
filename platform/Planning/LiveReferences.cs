using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;
using GitOpsKafka.Platform.Rules.General;

namespace GitOpsKafka.Platform.Planning;

/// <summary>Checks references against the live resources, which a revision may not contain. Pure.</summary>
public static class LiveReferences
{
    private const string MissingReferenceRule = "GEN-03";

    /// <summary>Returns whether a violation reports as missing a live resource that the plan does not delete.</summary>
    /// <param name="key">The resource that has the violation.</param>
    public static bool Refute(
        ResourceKey key,
        Violation violation,
        Plan plan,
        Revision revision,
        ObservedState observed
    ) =>
        violation.RuleId == MissingReferenceRule
        && revision.Resources.TryGetValue(key, out var desired)
        && ResourceReference
            .Of(desired.Value)
            .Where(reference => reference.Path.ToString() == violation.Path.ToString())
            .Select(reference => ResourceKey.TryOf(reference.Kind, reference.Namespace, reference.Name))
            .Any(target => target is not null && Remains(target, plan, observed));

    private static bool Remains(ResourceKey target, Plan plan, ObservedState observed) =>
        observed.Find(ResourceKinds.ObjectOf(target)) is { IsTerminating: false }
        && !plan.Changes.Any(change =>
            change.Key == target && change is { Operation: ChangeOperation.Delete, Blocked: null }
        );
}
