namespace GitOpsKafka.Cli.Import;

/// <summary>
/// An object that has a manifest in the output directory, but that the server does not report. Immutable. The property
/// names are a stable interface.
/// </summary>
/// <param name="Path">The path of the manifest relative to the output directory.</param>
/// <param name="Subject">The object, such as <c>topic "orders"</c>.</param>
internal sealed record MissingObject(string Path, string Subject);
