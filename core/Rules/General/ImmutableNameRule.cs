namespace GitOpsKafka.Core.Rules.General;

/// <summary>
/// Creates the rules for names that resources have outside Kubernetes. Such a name is immutable, because the object
/// with the old name would be orphaned.
/// </summary>
internal static class ImmutableNameRule
{
    /// <param name="field">The field of <c>spec</c> that sets the name. It defaults to <c>metadata.name</c>.</param>
    /// <param name="getName">Returns the effective name.</param>
    public static Rule Create<T>(string id, string title, string why, string field, Func<T, string> getName)
        where T : Resource
    {
        var detail = $"is immutable; create a new {typeof(T).Name}";
        return Rule.Transition<T>(id, Severity.Deny, title, why, (old, resource, _) =>
                getName(old) == getName(resource) ? [] : [Finding.Forbidden(FieldPath.Spec.Field(field), detail)]
            )
            .InSchema(Constraint(field, detail));
    }

    /// <summary>Returns the equivalent CEL constraint.</summary>
    public static CelConstraint Constraint(string field, string detail) =>
        new(
            $"spec.{field}",
            $"({NameExpression("self", field)}) == ({NameExpression("oldSelf", field)})",
            FieldErrorType.Forbidden,
            detail
        )
        {
            Scope = "",
        };

    private static string NameExpression(string resource, string field) =>
        $"has({resource}.spec.{field}) ? {resource}.spec.{field} : {resource}.metadata.name";
}
