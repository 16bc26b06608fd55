using System.Text.RegularExpressions;
using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Core.Manifests;

/// <summary>
/// Prepares a document for the schema check. It removes null fields, as the API server does, and reports the
/// <see cref="RewrittenScalars"/>. Messages never quote a value, which could be a secret. Not thread-safe.
/// </summary>
internal sealed partial class ManifestNormalizer(ManifestErrorList errors, ManifestErrorList warnings)
{
    private const string MissingSpaceWarning =
        "this entry is read as a key without a value and is ignored; write it as key: value, with a space";

    private const string OctalWarning =
        "the number starts with 0, so it is read as octal; remove the 0, or quote the value";

    public ManifestNode.Map Normalize(SchemaNode schema, ManifestNode.Map root) =>
        (ManifestNode.Map)Visit(schema, root, FieldPath.Root, root.Position);

    /// <param name="schema">Null for an unknown field, which the schema check reports.</param>
    /// <param name="position">The position of the field's key.</param>
    private ManifestNode Visit(SchemaNode? schema, ManifestNode node, FieldPath path, TextPosition position)
    {
        switch (node)
        {
            case ManifestNode.Map map when schema is SchemaNode.Object or SchemaNode.Map or SchemaNode.FreeForm:
                return VisitMap(schema, map, path);
            case ManifestNode.Sequence list when schema is SchemaNode.List or SchemaNode.FreeForm:
                var itemSchema = (schema as SchemaNode.List)?.Items ?? schema;
                var items = list.Items.Select((item, i) => Visit(itemSchema, item, path.Index(i), item.Position));
                return new ManifestNode.Sequence(list.Position, [.. items]);
            case ManifestNode.Scalar { RawText: { } rawText } scalar when schema is not null:
                if (!RewrittenScalars.NeedsQuotes(schema, scalar, path))
                {
                    if (schema is not SchemaNode.FreeForm && OctalNumber().IsMatch(rawText))
                        warnings.Add(position, YamlRules.Ambiguous, OctalWarning, path);
                    return scalar;
                }

                errors.Add(position, YamlRules.Unquoted, DescribeRewrite(schema, scalar.Kind), path);
                // The other checks get the quoted value, so that they do not repeat this error.
                return new ManifestNode.Scalar(scalar.Position, ScalarKind.Text, rawText);
            default:
                return node;
        }
    }

    /// <summary>A free-form value, such as the offset of a connector, keeps its type, so quotes change its meaning.</summary>
    private static string DescribeRewrite(SchemaNode schema, ScalarKind kind)
    {
        var (result, plainForm) =
            kind == ScalarKind.Boolean
                ? ("a boolean", "true or false")
                : ("a number and changes its digits", "the number in its shortest form, such as 1 for 1.0");
        var remedy = schema is SchemaNode.FreeForm ? $"write {plainForm}, or quote it if it must be text" : "quote it";
        return $"kubectl reads this value as {result}; {remedy}";
    }

    private ManifestNode.Map VisitMap(SchemaNode schema, ManifestNode.Map map, FieldPath path)
    {
        var entries = ImmutableArray.CreateBuilder<ManifestEntry>(map.Entries.Length);
        foreach (var entry in map.Entries)
        {
            if (entry.IsKeyRewritten)
                errors.Add(
                    entry.Position,
                    YamlRules.Unquoted,
                    $"kubectl reads this key as {entry.Key}; quote it",
                    path
                );
            var field = schema switch
            {
                SchemaNode.Object fields => fields.Find(entry.Key)?.Node,
                SchemaNode.Map values => values.Values,
                _ => schema,
            };

            // The API server keeps a null where the CRD has no schema.
            var isNull = entry.Value is ManifestNode.Scalar { Kind: ScalarKind.Null };
            if (isNull && field is not null && schema is not SchemaNode.FreeForm)
            {
                // The key is not shown, because it may end with a secret.
                if (entry.Key.AsSpan().ContainsAny(':', '='))
                    warnings.Add(entry.Position, YamlRules.Ambiguous, MissingSpaceWarning, path);
                continue;
            }

            var fieldPath = schema is SchemaNode.Map ? path.Key(entry.Key) : path.Field(entry.Key);
            var value = Visit(field, entry.Value, fieldPath, entry.Position);
            entries.Add(ReferenceEquals(value, entry.Value) ? entry : entry with { Value = value });
        }

        return new ManifestNode.Map(map.Position, entries.DrainToImmutable());
    }

    /// <summary>Below 8, octal and decimal numbers have the same digits.</summary>
    [GeneratedRegex(@"^[-+]?0+[1-7][0-7]+\z")]
    private static partial Regex OctalNumber();
}
