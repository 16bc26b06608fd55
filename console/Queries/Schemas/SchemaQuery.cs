using GitOpsKafka.Core.Kinds.Schemas;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Queries.Schemas;

/// <summary>Describes one Schema. Thread-safe.</summary>
public sealed class SchemaQuery(ResourceViewQuery views, LiveResources resources)
{
    /// <returns>Null if the schema does not exist or the viewer may not read it.</returns>
    public ResourceView<SchemaDetails>? Run(ViewRequest request) =>
        views.Run<Schema, SchemaDetails>(request, (schema, _) => Describe(request.Viewer, schema));

    private SchemaDetails Describe(Viewer viewer, Schema schema)
    {
        var others = resources.ChildrenOf<Schema>(viewer, schema.RegistryKey).ToList();
        var references = schema
            .AsRecorded()
            .Spec.References.Select(reference => new SchemaReferenceRow(
                reference.Name,
                reference.Subject,
                reference.Version,
                others.Find(other => other.SubjectName == reference.Subject)?.Key
            ));
        return new SchemaDetails(SchemaColumns.Of(schema), schema.Spec.Schema, [.. references]);
    }
}

public sealed record SchemaDetails(
    SchemaColumns Figures,
    string Definition,
    ImmutableArray<SchemaReferenceRow> References
);

/// <param name="Version">Null until a reference without a version is registered.</param>
/// <param name="Resource">The Schema of the referenced subject; null if there is none.</param>
public sealed record SchemaReferenceRow(string Name, string Subject, int? Version, ResourceKey? Resource);
