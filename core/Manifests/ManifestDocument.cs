namespace GitOpsKafka.Core.Manifests;

/// <summary>
/// One document of a file, or one item of a list, with as much of its content as could be read. Immutable.
/// </summary>
/// <param name="Line">The 1-based line on which the document begins.</param>
/// <param name="Name">
/// The parts of <c>KafkaTopic/streaming/orders</c> that the document specifies. Empty if the text cannot be parsed.
/// </param>
public sealed record ManifestDocument(int Line, string Name)
{
    /// <summary>The schema violations. Errors in the text are not included.</summary>
    public ImmutableArray<Violation> Problems { get; init; } = [];

    /// <summary>
    /// The resource that the rules validate, even if there are schema violations. Null if the metadata or a type is
    /// invalid, or a list is too long.
    /// </summary>
    public Resource? Value { get; init; }

    /// <summary>The desired resource, or null unless the structure is valid.</summary>
    public DesiredResource? Desired { get; init; }

    /// <summary>The positions of the fields, or null if the text cannot be parsed.</summary>
    internal FieldPositions? Positions { get; init; }

    /// <summary>Returns the position of a field, or of its nearest ancestor that the document contains.</summary>
    public TextPosition PositionOf(FieldPath path) => Positions?.Find(path) ?? new TextPosition(Line, 1);
}
