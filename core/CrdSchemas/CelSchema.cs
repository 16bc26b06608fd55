namespace GitOpsKafka.Core.CrdSchemas;

/// <summary>
/// Generates the schema of a kind with the rules that CEL can express, as <c>x-kubernetes-validations</c>. Source:
/// https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#validation-rules.
/// </summary>
internal static class CelSchema
{
    /// <exception cref="InvalidOperationException">A constraint names a field that the kind does not have.</exception>
    public static JsonObject Root(ResourceKind kind)
    {
        var root = CrdSchema.Root(KindSchema.Of(kind));
        foreach (var rule in RuleSet.Of(kind.Type.Kind))
        {
            foreach (var constraint in rule.SchemaConstraints)
            {
                var scope = FindSchema(root, constraint.Scope);
                var validation = Validation(rule.Info.Id, constraint);
                // The API server tolerates an existing violation only while the whole scope is unchanged. It has no
                // old value for an item of an atomic list.
                if (
                    rule.Info.Moment == RuleMoment.State
                    && (string?)scope["type"] is "object"
                    && !constraint.Scope.EndsWith(']')
                )
                {
                    var old = constraint.MayHaveFailed.Replace("self", "oldSelf.value()", StringComparison.Ordinal);
                    validation["rule"] = $"({constraint.Expression}) || oldSelf.hasValue() && {old}";
                    validation["optionalOldSelf"] = true;
                }

                (scope["x-kubernetes-validations"] ??= new JsonArray()).AsArray().Add(validation);
            }
        }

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
