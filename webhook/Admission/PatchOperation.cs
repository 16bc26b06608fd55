namespace GitOpsKafka.Webhook.Admission;

/// <summary>An operation of a JSON patch. Immutable. Source: https://www.rfc-editor.org/rfc/rfc6902#section-4.</summary>
/// <param name="Value">Null for a removal.</param>
internal sealed record PatchOperation(string Op, string Path, object? Value)
{
    public static PatchOperation OnAnnotation(string op, string name, string? value) =>
        new(op, $"/metadata/annotations/{name.Replace("/", "~1", StringComparison.Ordinal)}", value);
}
