using GitOpsKafka.Core.Kinds.Schemas.Rules;

namespace GitOpsKafka.Core.Kinds.Schemas;

/// <summary>
/// Replaces <c>spec.schemaFile</c> of a Schema with <c>spec.schema</c>. The planner, the audit log and the cluster see
/// only the content, so a change of the file alone changes the resource.
/// </summary>
internal static class SchemaFiles
{
    private const string FileField = "schemaFile";

    /// <returns>The manifest to read, or null after reporting that the file cannot be used.</returns>
    public static ManifestNode.Map? Inline(ManifestNode.Map root, SchemaFileResolver resolve, ManifestErrorList errors)
    {
        if (root.Find("spec")?.Value is not ManifestNode.Map spec || spec.TextOf(FileField) is not { Length: > 0 } path)
            return root;
        // A rule reports a Schema that has both fields.
        if (spec.Find("schema")?.Value is not (null or ManifestNode.Scalar { Kind: ScalarKind.Null }))
            return root;

        var position = spec.Find(FileField)!.Position;
        var content = resolve(root.Position.Line, path);
        if (content.Text is not { } text)
        {
            var message = $"Invalid value: {Print.Value(path)}: {content.Problem}";
            errors.Add(position, SchemaSourceRules.Id, message, FieldPath.Spec.Field(FileField));
            return null;
        }

        var schema = new ManifestEntry("schema", position, new ManifestNode.Scalar(position, ScalarKind.Text, text));
        var others = spec.Without(key => key is FileField or "schema");
        return root.With("spec", new ManifestNode.Map(spec.Position, others.Entries.Add(schema)));
    }
}
