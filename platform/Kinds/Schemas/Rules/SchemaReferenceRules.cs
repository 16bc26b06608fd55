using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Kinds.Schemas.Rules;

/// <summary>SR-08: validates the references from a Schema to other subjects.</summary>
internal static class SchemaReferenceRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<Schema>(
            "SR-08",
            Severity.Deny,
            "Referenced schemas exist, and references have no cycles",
            "The registry accepts a schema only after the schemas that it references, "
                + "so no schema in a cycle can be registered.",
            CheckReferences
        ),
    ];

    private static IEnumerable<Finding> CheckReferences(Schema schema, RuleInput input)
    {
        if (schema.Spec.References.Count == 0)
            yield break;
        var subjects = input.Related.OtherSubjectsInRegistry(schema);
        var visited = new HashSet<string>(StringComparer.Ordinal);
        // An entry can be null, because the JSON may not have been validated against the CRD schema yet.
        foreach (var (index, reference) in schema.Spec.References.Index().Where(entry => entry.Item is not null))
        {
            var path = FieldPath.Spec.Field("references").Index(index);
            if (IsReachable(schema.SubjectName, reference.Subject, subjects, visited))
                yield return Finding.Invalid(
                    path.Field("subject"),
                    Print.Value(reference.Subject),
                    $"creates a reference cycle with {Print.Value(schema.SubjectName)}"
                );
            else if (
                input.Related.IsComplete
                && ExplainMissingVersion(reference, subjects.GetValueOrDefault(reference.Subject)) is { } missing
            )
                yield return Finding
                    .NotFound(path, $"subject {Print.Value(reference.Subject)} version {reference.Version}", missing)
                    .AsWarning();
        }
    }

    /// <summary>
    /// Explains why the referenced version is missing, or returns null if it is not known to be missing. The result is
    /// only a warning, because producers can register schemas themselves.
    /// </summary>
    private static string? ExplainMissingVersion(SchemaReference reference, Schema? schema) =>
        schema switch
        {
            null => "no Schema in the registry has this subject",
            { Status.Version: { } latest } when latest < reference.Version => $"the latest version is {latest}",
            _ => null,
        };

    /// <summary>Returns whether a chain of references leads from the start subject to the target subject.</summary>
    /// <param name="visited">The subjects that were already visited, which the search skips.</param>
    private static bool IsReachable(
        string target,
        string start,
        Dictionary<string, Schema> subjects,
        HashSet<string> visited
    )
    {
        var pending = new Stack<string>();
        pending.Push(start);
        while (pending.TryPop(out var subject))
        {
            if (subject == target)
                return true;
            if (!visited.Add(subject) || !subjects.TryGetValue(subject, out var schema))
                continue;
            foreach (var reference in schema.Spec.References.OfType<SchemaReference>())
                pending.Push(reference.Subject);
        }

        return false;
    }
}
