using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Schemas.Rules.Avro;

namespace GitOpsKafka.Core.Kinds.Schemas.Rules;

/// <summary>SR-04 and SR-07: protects the clients that still use the previous schema.</summary>
internal static class CompatibilityRules
{
    private const string Title = "The compatibility level is not relaxed";

    private const string Why = "The registry would then accept schemas that break running producers or consumers.";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.Transition<SchemaRegistry>("SR-04", Severity.Warn, Title, Why, (old, registry, input) =>
            CheckLevelNotRelaxed(old.Spec.Compatibility, registry.Spec.Compatibility)
        ),
        Rule.Transition<Schema>("SR-04", Severity.Warn, Title, Why, (old, schema, input) =>
            CheckLevelNotRelaxed(
                input.Related.EffectiveCompatibility(old),
                input.Related.EffectiveCompatibility(schema)
            )
        ),
        Rule.Transition<Schema>(
            "SR-07",
            Severity.Deny,
            "A new schema meets the subject's compatibility level",
            "The registry would reject the schema, and the subject would keep its current version.",
            CheckCompatibility
        ),
    ];

    private static IEnumerable<Finding> CheckLevelNotRelaxed(SchemaCompatibility? old, SchemaCompatibility? level)
    {
        if (old is { } before && level is { } after && after.IsWeakerThan(before))
            yield return Finding.Remark(
                FieldPath.Spec.Field("compatibility"),
                $"compatibility is relaxed from {Print.EnumValue(before)} to {Print.EnumValue(after)}, so the "
                    + "registry will accept breaking changes"
            );
    }

    /// <summary>
    /// Compares the new schema with the previous schema only. With a transitive level, the registry also checks all
    /// earlier versions.
    /// </summary>
    private static IEnumerable<Finding> CheckCompatibility(Schema old, Schema schema, RuleInput input)
    {
        if (
            !IsRegistered(old)
            || input.Related.EffectiveCompatibility(schema) is not { } level
            || level == SchemaCompatibility.None
        )
            return [];
        if (old.Spec.Type != schema.Spec.Type)
            return
            [
                Finding.Invalid(
                    FieldPath.Spec.Field("type"),
                    Print.Value(Print.EnumValue(schema.Spec.Type)),
                    $"changing the type from {Print.EnumValue(old.Spec.Type)} breaks "
                        + $"{Print.EnumValue(level)} compatibility"
                ),
            ];
        return schema.Spec.Type == SchemaType.Avro && old.Spec.Schema != schema.Spec.Schema
            ? CheckCompatibility(AvroReader.Read(old.Spec.Schema), AvroReader.Read(schema.Spec.Schema), level)
            : [];
    }

    /// <summary>
    /// Returns whether the registry has accepted the schema. If the registry rejected it or was unreachable, no records
    /// use it, and the registry compares a new schema with an earlier version instead. The report of a denied edit says
    /// nothing about the live schema, and must not let the next attempt of that edit pass. Neither does a status that
    /// is only unknown because the registry could not be checked.
    /// </summary>
    private static bool IsRegistered(Schema schema) =>
        schema.Status?.Version is not null
        && !(schema.Status.Conditions ?? []).Any(condition =>
            condition
                is { Type: "Ready", Status: "False", Reason: not "Invalid" }
                    or { Type: "Reconciling", Status: "True", Reason: not "Invalid" }
        );

    private static IEnumerable<Finding> CheckCompatibility(AvroSchema old, AvroSchema schema, SchemaCompatibility level)
    {
        if (!old.Problems.IsEmpty || !schema.Problems.IsEmpty)
            yield break;
        var path = FieldPath.Spec.Field("schema");
        if (level.IncludesBackward() && AvroResolution.FindIncompatibility(schema, old) is { } backwardProblem)
            yield return Finding.InvalidWithoutValue(
                path,
                $"breaks {Print.EnumValue(level)} compatibility, because the new schema cannot read existing "
                    + $"records: {backwardProblem}"
            );
        if (level.IncludesForward() && AvroResolution.FindIncompatibility(old, schema) is { } forwardProblem)
            yield return Finding.InvalidWithoutValue(
                path,
                $"breaks {Print.EnumValue(level)} compatibility, because the previous schema cannot read new "
                    + $"records: {forwardProblem}"
            );
    }
}
