using GitOpsKafka.Core.Kinds.Karapace.Registries;

namespace GitOpsKafka.Core.Kinds.Schemas.Rules;

/// <summary>Finds the registry of a Schema and the other subjects in that registry.</summary>
internal static class SchemaRelatedResources
{
    public static SchemaRegistry? RegistryOf(this IRelatedResources related, Schema schema) =>
        related.FindParent<SchemaRegistry>(schema);

    /// <summary>Returns the other Schemas in the same registry, by subject name.</summary>
    public static Dictionary<string, Schema> OtherSubjectsInRegistry(this IRelatedResources related, Schema schema) =>
        related
            .ActiveSiblings(schema)
            .Where(schema.HasSameParentAs)
            .DistinctBy(other => other.SubjectName)
            .ToDictionary(other => other.SubjectName, StringComparer.Ordinal);
}
