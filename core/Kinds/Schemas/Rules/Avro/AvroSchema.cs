namespace GitOpsKafka.Core.Kinds.Schemas.Rules.Avro;

/// <summary>A parsed Avro schema. Immutable.</summary>
/// <param name="Types">The named types that the schema defines, by full name.</param>
/// <param name="Problems">
/// The violations of the Avro specification. If there are any, the other properties are unreliable.
/// </param>
/// <param name="UndefinedNames">
/// A message for each name that the schema uses but does not define. A referenced schema must define it.
/// </param>
internal sealed record AvroSchema(
    AvroType Root,
    IReadOnlyDictionary<string, AvroType.Named> Types,
    ImmutableArray<string> Problems,
    ImmutableArray<string> UndefinedNames
)
{
    /// <summary>A message for each default that does not match its field. The other properties stay reliable.</summary>
    public ImmutableArray<string> InvalidDefaults { get; init; } = [];

    /// <summary>
    /// Resolves a reference to the type that it names. Returns the reference itself if the schema does not define that
    /// type.
    /// </summary>
    public AvroType Resolve(AvroType type) =>
        type is AvroType.Reference reference
            ? reference
                .Candidates.Select(name => Types.GetValueOrDefault(name))
                .FirstOrDefault(found => found is not null)
                ?? type
            : type;
}
