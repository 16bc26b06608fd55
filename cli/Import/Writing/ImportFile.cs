namespace GitOpsKafka.Cli.Import.Writing;

/// <summary>A file of an import. Immutable.</summary>
/// <param name="Path">The path relative to the output directory, with forward slashes.</param>
/// <param name="Errors">The validation errors. A file with errors has a name that no reader treats as a manifest.</param>
internal sealed record ImportFile(
    ImportedManifest Manifest,
    string Path,
    string Text,
    ImmutableArray<string> Errors,
    int Warnings
);
