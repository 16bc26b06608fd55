using System.Collections.Immutable;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Rules.General;

/// <summary>
/// GEN-02 and GEN-03: references to other resources. CT-09 checks that a connector stays on its Connect cluster.
/// </summary>
internal static class ReferenceRules
{
    private const string Immutable = "is immutable; delete and recreate";

    public static IEnumerable<Rule> All { get; } =
    [
        .. ResourceKinds
            .All.Where(kind => kind.Parent is { HasOwnImmutabilityRule: false })
            .GroupBy(kind => kind.Parent!.Field, kind => kind.Name)
            .Select(kinds => ImmutableReference(kinds.Key, [.. kinds])),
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

    private static Rule ImmutableReference(string field, params ImmutableArray<string> kinds) =>
        Rule.Transition<Resource>(
                "GEN-02",
                Severity.Deny,
                "The reference to the parent cluster or registry is immutable",
                "Whatever the resource created in the old cluster or registry would remain there, unmanaged.",
                (old, resource, _) => CheckUnchanged(field, old, resource)
            )
            .For(kinds)
            .InSchema(new CelConstraint($"spec.{field}.name", "self == oldSelf", FieldErrorType.Forbidden, Immutable));

    private static IEnumerable<Finding> CheckUnchanged(string field, Resource old, Resource resource) =>
        from before in ResourceReference.Of(old)
        from after in ResourceReference.Of(resource)
        where before.Field == field && after.Field == field && before.Name != after.Name
        select Finding.Forbidden(after.Path, Immutable);

    private static IEnumerable<Finding> CheckExists(Resource resource, RuleInput input) =>
        !input.Related.IsComplete
            ? []
            : ResourceReference
                .Of(resource)
                .Where(reference =>
                    !reference.Exists(resource, input.Related)
                    && !(input.IsFromGit && reference.MayBeInAnotherSource(resource.Metadata.Namespace, input.Related))
                )
                .Select(reference => (reference.Path, reference.Kind, Name: Print.Value(reference.Name)))
                .Select(missing =>
                    Finding.NotFound(
                        missing.Path,
                        missing.Name,
                        $"no {missing.Kind} {missing.Name} in namespace "
                            + $"{Print.Value(resource.Metadata.Namespace)}; this resource waits until it exists"
                    )
                );
}
