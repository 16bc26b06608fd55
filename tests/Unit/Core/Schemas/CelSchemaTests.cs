using GitOpsKafka.Core.CrdSchemas;
using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Tests.Unit.Core.Schemas;

public sealed class CelSchemaTests
{
    private static readonly Rule[] Rules = [.. ResourceKinds.All.SelectMany(kind => RuleSet.Of(kind.Type.Kind))];

    /// <summary>CEL has no type for a configuration value, so KT-27 is left to the structural schema.</summary>
    [Fact]
    public void CRDs_contain_the_rules_that_need_only_the_object_and_its_schema() =>
        Assert.Equal(
            [
                "CN-07",
                "CN-13",
                "CT-02",
                "CT-09",
                "GEN-02",
                "KC-003",
                "KC-026",
                "KC-031",
                "KC-035",
                "KT-05",
                "KT-07",
                "KU-06",
                "KU-101",
                "KU-14",
                "SR-101",
                "SR-103",
            ],
            Rules
                .Where(rule => !rule.SchemaConstraints.IsEmpty)
                .Select(rule => rule.Info.Id)
                .Distinct()
                .Order(StringComparer.Ordinal)
        );

    [Fact]
    public void Only_denying_rules_are_expressed_in_CEL() =>
        Assert.DoesNotContain(Rules, rule =>
            rule.Info.Severity != Severity.Deny && (!rule.SchemaConstraints.IsEmpty || !rule.PolicyConstraints.IsEmpty)
        );

    /// <summary>Server-side apply uses the expression as the key of a validation rule.</summary>
    [Fact]
    public void Expressions_on_the_same_field_are_distinct() =>
        Assert.All(ResourceKinds.All, kind =>
            Assert.Distinct(
                RuleSet
                    .Of(kind.Type.Kind)
                    .SelectMany(rule => rule.SchemaConstraints)
                    .Select(constraint => (constraint.Scope, constraint.Expression))
            )
        );

    [Fact]
    public void Constraint_is_attached_to_its_field_with_the_message_of_the_rule() =>
        Assert.Equal(
            """[{"rule":"self == oldSelf","message":"is immutable; restore the value, and declare a second resource for the other server [GEN-02]","reason":"FieldValueForbidden"}]""",
            Root(KafkaTopic.KindName)["properties"]!["spec"]!["properties"]!["clusterRef"]!["properties"]!["name"]![
                "x-kubernetes-validations"
            ]!.ToJsonString()
        );

    [Fact]
    public void Constraint_on_the_root_object_has_a_field_path() =>
        Assert.Equal(
            ".spec.topicName",
            (string?)Assert.Single(Root(KafkaTopic.KindName)["x-kubernetes-validations"]!.AsArray())!["fieldPath"]
        );

    private static JsonObject Root(string kind) => CelSchema.Root(ResourceKinds.Get(kind));
}
