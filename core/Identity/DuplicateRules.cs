using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Identity;

/// <summary>GEN-140: finds two resources that manage one object through different parents.</summary>
internal static class DuplicateRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<Resource>(
                "GEN-140",
                Severity.Deny,
                "Only one resource manages an object, even if several resources refer to its server",
                "Two resources would keep overwriting each other's changes.",
                CheckUnique
            )
            .For(kind => kind.ClrType.IsAssignableTo(typeof(IServerObject))),
    ];

    /// <summary>
    /// A commit is checked whether or not its servers respond, so that its result does not depend on an outage.
    /// </summary>
    private static IEnumerable<Finding> CheckUnique(Resource resource, RuleInput input)
    {
        var others = Declarations
            .FindThroughOtherParents(resource, input.Related, Duplicates.AreBothWritten)
            .Where(other => other.HoldsName() && input.Related.MayBeEntitled(resource))
            .Where(other => input.IsFromGit || Duplicates.IsCredible(other, resource, input.Related));
        foreach (var other in others)
        {
            var kind = ResourceKinds.Of(resource);
            yield return Finding.Duplicate(
                FieldPath.Spec.Field(kind.Parent!.Field),
                Print.Value(Declarations.NameOf(resource)!),
                $"also managed by {Declarations.Describe(resource, other)}, whose server has the same cluster ID or "
                    + "address; remove one of the two resources"
            );
        }
    }
}
