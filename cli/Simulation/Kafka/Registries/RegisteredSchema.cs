using GitOpsKafka.Core.Kinds.Schemas;

namespace GitOpsKafka.Cli.Simulation.Kafka.Registries;

/// <summary>One version of a subject. Guarded by the registry's lock.</summary>
/// <param name="Text">The identity of the schema: its type, definition and references.</param>
internal sealed record RegisteredSchema(int Version, string Text, SchemaSpec Spec)
{
    public IReadOnlyList<SchemaReference> References => Spec.References;

    /// <summary>Whether the version is soft-deleted. Its id still resolves to it.</summary>
    public bool IsDeleted { get; set; }

    /// <summary>Of a JSON schema, only the top-level type is compared. Protobuf is not compared.</summary>
    public string? FindIncompatibility(SchemaSpec next, SchemaCompatibility level)
    {
        if (level == SchemaCompatibility.None)
            return null;
        var (rootType, earlierType) = (SimulatedRegistry.RootTypeOf(next), SimulatedRegistry.RootTypeOf(Spec));
        return rootType == earlierType
            ? CompatibilityEvidence.FindAvroProblem(Spec, next, level)
            : $"type {rootType} was {earlierType}";
    }
}
