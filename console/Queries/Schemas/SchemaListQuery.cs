using GitOpsKafka.Core.Kinds.Schemas;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Queries.Schemas;

/// <summary>Lists Schemas. Thread-safe.</summary>
public sealed class SchemaListQuery(LiveResources resources)
    : ResourceListQuery<Schema, SchemaColumns>(resources, Schema.KindName)
{
    protected override IReadOnlyDictionary<string, Func<SchemaColumns, IComparable?>> SortKeys { get; } =
        new Dictionary<string, Func<SchemaColumns, IComparable?>>
        {
            ["type"] = schema => schema.Type,
            ["compatibility"] = schema => schema.Compatibility,
            ["version"] = schema => schema.Version,
            ["id"] = schema => schema.Id,
        };

    protected override SchemaColumns Describe(Viewer viewer, Schema resource, ResourceEntry entry) =>
        SchemaColumns.Of(resource);

    protected override string? SearchTextOf(Schema resource) => resource.Spec.Subject;
}

/// <param name="Compatibility">Null if the subject uses the default of the registry.</param>
/// <param name="Version">Null until the schema is registered.</param>
public sealed record SchemaColumns(
    string Subject,
    SchemaType Type,
    SchemaCompatibility? Compatibility,
    int? Version,
    int? Id
)
{
    internal static SchemaColumns Of(Schema schema) =>
        new(schema.SubjectName, schema.Spec.Type, schema.Spec.Compatibility, schema.Status?.Version, schema.Status?.Id);
}
