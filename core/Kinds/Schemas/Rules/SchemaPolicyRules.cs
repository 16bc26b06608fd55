using GitOpsKafka.Core.Policies;

namespace GitOpsKafka.Core.Kinds.Schemas.Rules;

/// <summary>PO-12: checks schemas against the policies of their registry or of its cluster.</summary>
internal static class SchemaPolicyRules
{
    public static Rule Compatibility { get; } =
        PolicyRule.For<Schema>(
            PolicyRule.Compatibility,
            "The effective compatibility level is one that each policy allows",
            "With a weaker level, a new version can break the consumers of other teams.",
            Check
        );

    private static IEnumerable<Finding> Check(Schema schema, AppliedPolicy policy, RuleInput input)
    {
        if (policy.Policy.Schemas?.Compatibility is not { } allowed)
            yield break;

        var level = input.Related.EffectiveCompatibility(schema);
        if (level is not null && allowed.Contains(level.Value))
            yield break;

        var path = FieldPath.Spec.Field("compatibility");
        var requirement = $"must be {string.Join(" or ", allowed.Select(Print.EnumValue))}";
        if (schema.Spec.Compatibility is { } declared)
            yield return Finding.Invalid(path, Print.Value(Print.EnumValue(declared)), requirement);
        else
            yield return Finding.Required(
                path,
                $"{requirement}, but the registry's level is "
                    + $"{(level is null ? "unknown" : Print.EnumValue(level.Value))}"
            );
    }
}
