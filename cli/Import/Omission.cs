namespace GitOpsKafka.Cli.Import;

/// <summary>
/// Something that exists in the source, but not in the manifests. Immutable. The property names are a stable interface.
/// </summary>
/// <param name="Subject">The object, such as <c>topic "orders"</c>.</param>
/// <param name="Field">The part of the object that is missing, or null if the whole object is missing.</param>
/// <param name="Reason">Why it is missing, and what to do. It never contains a secret.</param>
internal sealed record Omission(string Subject, string? Field, string Reason);
