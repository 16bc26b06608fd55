using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.CrdSchemas;

/// <summary>
/// Generates the schema of a kind with the rules that CEL can express, as <c>x-kubernetes-validations</c>, for
/// Kubernetes 1.34 and later. Source:
/// https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#validation-rules.
/// </summary>
internal static class CelSchema
{
    /// <exception cref="InvalidOperationException">A constraint names a field that the kind does not have.</exception>
    public static JsonObject Root(ResourceKind kind)
    {
        var root = CrdSchema.Root(KindSchema.Of(kind));
        var validations =
            from rule in RuleSet.Of(kind.Type.Kind)
            from constraint in rule.SchemaConstraints
            group Validation(rule.Info.Id, constraint) by constraint.Scope;
        foreach (var scope in validations)
            FindSchema(root, scope.Key)["x-kubernetes-validations"] = new JsonArray([.. scope]);
        return root;
    }

    private static JsonObject Validation(string ruleId, CelConstraint constraint)
    {
        var (field, text) = constraint.FormatMessage(ruleId);
        var json = new JsonObject
        {
            ["rule"] = constraint.Expression,
            [field] = text,
            ["reason"] = constraint.Type.Reason(),
        };
        if (constraint.Path != constraint.Scope)
            json["fieldPath"] = $".{constraint.Path[constraint.Scope.Length..].TrimStart('.')}";
        return json;
    }

    /// <param name="scope">A path such as <c>spec.listeners[].name</c>. Empty for the root schema.</param>
    private static JsonObject FindSchema(JsonObject schema, string scope) =>
        scope
            .Split('.', StringSplitOptions.RemoveEmptyEntries)
            .Aggregate(schema, (parent, step) =>
            {
                var field = parent["properties"]?[step.TrimEnd('[', ']')]
                    ?? throw new InvalidOperationException(
                        $"The schema has no field {step}, which the constraint path {scope} names."
                    );
                return (step.EndsWith(']') ? field["items"]! : field).AsObject();
            });
}
