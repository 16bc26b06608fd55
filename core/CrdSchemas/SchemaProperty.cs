namespace GitOpsKafka.Core.CrdSchemas;

/// <summary>A field of an object. Immutable.</summary>
/// <param name="Name">The name in JSON.</param>
/// <param name="IsRequired">Whether a manifest must set the field. False if it has a default.</param>
/// <param name="Default">The value that the API server sets if the field is omitted.</param>
/// <param name="Description">The text for <c>kubectl explain</c> and the documentation. Empty if there is none.</param>
public sealed record SchemaProperty(
    string Name,
    SchemaNode Node,
    bool IsRequired,
    JsonElement? Default,
    string Description
)
{
    /// <summary>The path step from the object to the field.</summary>
    internal FieldStep Step { get; } = new FieldStep.Field(Name);
}
