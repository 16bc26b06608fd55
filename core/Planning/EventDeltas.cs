namespace GitOpsKafka.Core.Planning;

/// <summary>Prepares deltas for an event. It redacts secrets and truncates the deltas to fit. Pure.</summary>
public static class EventDeltas
{
    /// <summary>
    /// The maximum size of all deltas of one change. An event has at most 1,000,000 bytes, and the manifest can need
    /// most of them.
    /// </summary>
    private const int MaxBytes = 200_000;

    private const int TruncatedLength = 500;

    public static ImmutableArray<FieldDelta> Of(ImmutableArray<FieldDelta> deltas)
    {
        var result = ImmutableArray.CreateBuilder<FieldDelta>(deltas.Length);
        var remainingBytes = MaxBytes;
        foreach (var delta in deltas.Select(Redaction.Of))
        {
            if (remainingBytes <= 0)
            {
                result.Add(new FieldDelta($"and {deltas.Length - result.Count} more", null, null));
                break;
            }

            var truncated = delta with
            {
                Before = Truncate(delta.Before, remainingBytes / 2),
                After = Truncate(delta.After, remainingBytes / 2),
            };
            remainingBytes -= Encoding.UTF8.GetByteCount(truncated.ToString());
            result.Add(truncated);
        }

        return result.ToImmutable();
    }

    private static JsonElement? Truncate(JsonElement? value, int maxBytes) =>
        value?.GetRawText() is { Length: > TruncatedLength } text && Encoding.UTF8.GetByteCount(text) > maxBytes
            ? JsonSerializer.SerializeToElement($"{text[..TruncatedLength]}… ({text.Length} characters)")
            : value;
}
