using System.Collections.Immutable;
using GitOpsKafka.Platform.CrdSchemas;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Manifests;

/// <summary>
/// Prepares a document for the schema check. It removes null fields, as the API server does, and lets
/// <see cref="AmbiguousScalars"/> choose the value of scalars such as <c>yes</c>. Not thread-safe.
/// </summary>
internal sealed class ManifestNormalizer(ManifestErrorList errors, ManifestErrorList warnings)
{
    private const string MissingSpaceWarning =
        "this entry is read as a key without a value and is ignored; write it as key: value, with a space";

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
            case ManifestNode.Scalar { Kind: not ScalarKind.Boolean, RawText: { } rawText } number
                when schema is SchemaNode.Text && CoreSchemaScalars.ReadIfDifferent(number) is null:
                // The schema check would suggest quoting the converted number: "83" for 0123.
                errors.Add(
                    position,
                    SchemaRules.WrongType,
                    "must be a string, but is read as a number; quote it",
                    path
                );
                return new ManifestNode.Scalar(number.Position, ScalarKind.Text, rawText);
            case ManifestNode.Scalar { RawText: not null } scalar when schema is not null:
                var (value, warning) = AmbiguousScalars.Choose(schema, scalar, path);
                if (warning is not null)
                    warnings.Add(position, YamlRules.Ambiguous, warning, path);
                return value;
            default:
                return node;
        }
    }

    private ManifestNode.Map VisitMap(SchemaNode schema, ManifestNode.Map map, FieldPath path)
    {
        var entries = ImmutableArray.CreateBuilder<ManifestEntry>(map.Entries.Length);
        foreach (var entry in map.Entries)
        {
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
}
