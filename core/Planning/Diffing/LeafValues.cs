namespace GitOpsKafka.Core.Planning.Diffing;

/// <summary>
/// Decides whether two values are equivalent in their context, even if they are written differently. Thread-safe.
/// </summary>
internal static class LeafValues
{
    public static bool AreEquivalent(JsonElement desired, JsonElement live, FieldContext context) =>
        (!live.IsMissing() && JsonElement.DeepEquals(desired, live))
        || context switch
        {
            FieldContext.Quantity => Quantity.TryParse(Text(desired), out var desiredQuantity)
                && Quantity.TryParse(Text(live), out var liveQuantity)
                && desiredQuantity == liveQuantity,
            FieldContext.Setting => Text(desired) is { } text && text == Text(live),
            FieldContext.OmittedZero => live.IsMissing() && IsZero(desired),
            _ => false,
        };

    private static bool IsZero(JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.False => true,
            JsonValueKind.String => value.ValueEquals(""),
            JsonValueKind.Number => value.TryGetInt64(out var number) && number == 0,
            _ => false,
        };

    private static string? Text(JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.String => value.GetString(),
            JsonValueKind.Number or JsonValueKind.True or JsonValueKind.False => value.GetRawText(),
            _ => null,
        };
}
