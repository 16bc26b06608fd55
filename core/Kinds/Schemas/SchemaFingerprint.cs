namespace GitOpsKafka.Core.Kinds.Schemas;

/// <summary>
/// Hashes the schemas that a registry returns. Statuses store the result, so the computation must not change. Pure.
/// </summary>
public static class SchemaFingerprint
{
    private const int Length = 16;

    /// <summary>
    /// Returns a hash that ignores whitespace and the order of JSON properties, which can change when a registry is
    /// upgraded or migrated.
    /// </summary>
    public static string Of(string text, IEnumerable<SchemaReference> references) =>
        Planner.Hash([
            Normalize(text),
            .. references
                .Select(reference => $"{reference.Name} {reference.Subject} {reference.Version}")
                .Order(StringComparer.Ordinal),
        ])[..Length];

    private static string Normalize(string text)
    {
        try
        {
            return CanonicalJson.Hash(JsonElement.Parse(text));
        }
        catch (Exception failure) when (failure is JsonException or NotSupportedException or InvalidOperationException)
        {
            // The text is Protobuf, or JSON that has no canonical form.
            return string.Concat(text.Where(character => !char.IsWhiteSpace(character)));
        }
    }
}
