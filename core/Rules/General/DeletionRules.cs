using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Rules.General;

/// <summary>GEN-07 and GEN-08: which resources may be deleted.</summary>
internal static class DeletionRules
{
    private const string DisableProtectionFirst = "set it to false before deleting";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.Delete<Resource>(
                "GEN-07",
                Severity.Deny,
                "A resource with deletionProtection cannot be deleted",
                "Deleting a resource also deletes what it manages, such as a cluster's records or a user's ACLs.",
                CheckProtection
            )
            .For(kind => kind.Deletion.Protection == ProtectionRule.General)
            .InPolicy(ProtectionConstraint(DisableProtectionFirst)),
        Rule.Delete<Resource>(
                "GEN-08",
                Severity.Deny,
                "A resource that other resources reference cannot be deleted",
                "The dependent resources would wait indefinitely, and deleting a cluster would also delete its topics.",
                CheckNotReferenced
            )
            .For(ResourceReference.IsReferenced),
    ];

    public static FieldPath ProtectionPath => FieldPath.Spec.Field("deletionProtection");

    /// <summary>Returns the CEL constraint that denies the deletion of a protected resource.</summary>
    public static CelConstraint ProtectionConstraint(string detail) =>
        new(
            "spec.deletionProtection",
            "!has(self.spec.deletionProtection) || !self.spec.deletionProtection",
            FieldErrorType.Forbidden,
            detail
        );

    private static IEnumerable<Finding> CheckProtection(Resource resource, RuleInput input)
    {
        if (ResourceKinds.Of(resource).IsDeletionProtected(resource))
            yield return Finding.Forbidden(ProtectionPath, DisableProtectionFirst);
    }

    private static IEnumerable<Finding> CheckNotReferenced(Resource resource, RuleInput input)
    {
        if (resource.Metadata.Annotations.GetValueOrDefault(MetadataKeys.Cascade) == "true")
            yield break;
        var dependents = ResourceReference
            .FindDependents(resource, input.Related)
            .CountBy(dependent => dependent.GetType().Name)
            .ToArray();
        if (dependents.Length == 0)
            yield break;
        var counts = string.Join(" and ", dependents.Select(kind => Print.Count(kind.Value, kind.Key)));
        yield return Finding.Forbidden(
            FieldPath.Name,
            $"{counts} still {(dependents is [{ Value: 1 }] ? "references" : "reference")} this "
                + $"{ResourceKinds.Of(resource).Noun}; "
                + $"delete them first or set annotation {MetadataKeys.Cascade}: \"true\""
        );
    }
}
