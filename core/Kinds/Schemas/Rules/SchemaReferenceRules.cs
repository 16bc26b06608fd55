namespace GitOpsKafka.Core.Kinds.Schemas.Rules;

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
                && CheckVersion(path, reference, subjects.GetValueOrDefault(reference.Subject)) is { } finding
            )
                yield return finding.AsWarning();
        }
    }

    /// <summary>
    /// Reports a version that is missing, or that a new registry would lack. The result is only a warning, because
    /// producers and other sources can register schemas too.
    /// </summary>
    private static Finding? CheckVersion(FieldPath path, SchemaReference reference, Schema? schema)
    {
        const string Undeclared = "no Schema in the registry has this subject";
        var subject = $"subject {Print.Value(reference.Subject)}";
        return (schema, reference.Version) switch
        {
            (null, null) => Finding.NotFound(path, subject, $"{Undeclared}; declare one, or set the version"),
            (null, { } version) => Finding.NotFound(path, $"{subject} version {version}", Undeclared),
            ({ Status.Version: { } latest }, { } version) when latest < version => Finding.NotFound(
                path,
                $"{subject} version {version}",
                $"the latest version is {latest}"
            ),
            ({ } target, > 1) => Finding.FieldRemark(
                path.Field("version"),
                $"a new registry would have only version 1 of {subject}; "
                    + $"omit the version to follow Schema {target.Metadata.Name}"
            ),
            _ => null,
        };
    }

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
