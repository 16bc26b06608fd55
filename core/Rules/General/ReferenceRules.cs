using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Rules.General;

/// <summary>
/// GEN-02 and GEN-03: references to other resources. CT-09 checks that a connector stays on its Connect cluster.
/// </summary>
internal static class ReferenceRules
{
    private const string Immutable =
        "is immutable; restore the value, and declare a second resource for the other server";

    public static IEnumerable<Rule> All { get; } =
    [
        .. ResourceKinds
            .All.Where(kind => kind.Parent is { HasOwnImmutabilityRule: false })
            .GroupBy(kind => (kind.Parent!.Field, kind.Parent.Kinds.Length, kind.Parent.AcceptsNamespace))
            .Select(kinds => ImmutableReference(kinds.First().Parent!, [.. kinds.Select(kind => kind.Name)])),
        Rule.State<Resource>(
                "GEN-03",
                Severity.Warn,
                "Referenced resources exist",
                "A resource is not applied until the resource that it references exists. "
                    + "With a misspelled name, it waits indefinitely.",
                CheckExists
            )
            .For(kind => kind.References.Any()),
    ];

    /// <summary>
    /// A CEL expression on a reference that is true if its namespace is unchanged. Kubernetes escapes the name of the
    /// field, because it is a reserved word in CEL.
    /// </summary>
    public static string SameNamespaceExpression => SameValueExpression("__namespace__", "");

    /// <summary>Returns a CEL expression on a reference that is true if its effective kind is unchanged.</summary>
    public static string SameKindExpression(string defaultKind) => SameValueExpression("kind", defaultKind);

    private static Rule ImmutableReference(ReferenceField field, params ImmutableArray<string> kinds) =>
        Rule.Transition<Resource>(
                "GEN-02",
                Severity.Deny,
                "The reference to the parent cluster or registry is immutable",
                "Whatever the resource created in the old cluster or registry would remain there, unmanaged.",
                (old, resource, _) => CheckUnchanged(old, resource)
            )
            .For(kinds)
            .InSchema([.. ImmutabilityConstraints(field)]);

    private static IEnumerable<CelConstraint> ImmutabilityConstraints(ReferenceField field)
    {
        var scope = $"spec.{field.Field}";
        yield return new CelConstraint($"{scope}.name", "self == oldSelf", FieldErrorType.Forbidden, Immutable);
        if (field.Kinds.Length > 1)
            yield return OfOptionalField("kind", SameKindExpression(field.Kind));
        if (field.AcceptsNamespace)
            yield return OfOptionalField("namespace", SameNamespaceExpression);

        CelConstraint OfOptionalField(string name, string expression) =>
            new($"{scope}.{name}", expression, FieldErrorType.Forbidden, Immutable) { Scope = scope };
    }

    private static string SameValueExpression(string field, string fallback) =>
        $"(has(self.{field}) ? self.{field} : '{fallback}') == (has(oldSelf.{field}) ? oldSelf.{field} : '{fallback}')";

    /// <summary>
    /// The namespace is compared as it is written, because the CEL rule cannot read <c>metadata.namespace</c>.
    /// </summary>
    private static IEnumerable<Finding> CheckUnchanged(Resource old, Resource resource)
    {
        var field = ResourceKinds.Of(resource).Parent!;
        var before = old.GetType() == resource.GetType() ? field.ReferenceIn(old) : null;
        if (before is null || field.ReferenceIn(resource) is not { } after)
            yield break;
        var path = FieldPath.Spec.Field(field.Field);
        if ((before.Kind ?? field.Kind) != (after.Kind ?? field.Kind))
            yield return Finding.Forbidden(path.Field("kind"), Immutable);
        if (before.Name != after.Name)
            yield return Finding.Forbidden(path.Field("name"), Immutable);
        if (before.Namespace != after.Namespace)
            yield return Finding.Forbidden(path.Field("namespace"), Immutable);
    }

    private static IEnumerable<Finding> CheckExists(Resource resource, RuleInput input) =>
        !input.Related.IsComplete
            ? []
            : ResourceReference
                .Of(resource)
                .Where(reference =>
                    !reference.Exists(input.Related)
                    && !(input.IsFromGit && reference.MayBeInAnotherSource(input.Related))
                )
                .Select(reference =>
                    (reference.Path, reference.Kind, reference.Namespace, Name: Print.Value(reference.Name))
                )
                .Select(missing =>
                    Finding.NotFound(
                        missing.Path,
                        missing.Name,
                        $"no {missing.Kind} {missing.Name} in namespace "
                            + $"{Print.Value(missing.Namespace)}; this resource waits until it exists"
                    )
                );
}
