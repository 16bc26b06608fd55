namespace GitOpsKafka.Queries.History.Index;

/// <summary>
/// Redacts a diff at least as much as a manifest, so that a page cannot hide a secret in one and show it in the other.
/// Pure.
/// </summary>
internal static class DeltaRedaction
{
    private const string Values = "values";

    public static FieldDelta Of(FieldDelta delta)
    {
        var redacted = Redaction.Of(delta);
        return redacted with { Before = Of(delta.Path, redacted.Before), After = Of(delta.Path, redacted.After) };
    }

    private static JsonElement? Of(string path, JsonElement? value)
    {
        if (value is not { } present)
            return null;
        var steps = path.Split('.', '[', ']');
        var start = Array.IndexOf(steps, Values);
        if (start < 0)
            return Redaction.OfManifest(present);

        // In Helm values, any step of the path can mark the value as a secret.
        var name = string.Join('.', steps[(start + 1)..]);
        var manifest = new Dictionary<string, Dictionary<string, JsonElement>>(StringComparer.Ordinal)
        {
            [Values] = new(StringComparer.Ordinal) { [name] = present },
        };
        return Redaction.OfManifest(JsonSerializer.SerializeToElement(manifest)).GetProperty(Values).GetProperty(name);
    }
}
