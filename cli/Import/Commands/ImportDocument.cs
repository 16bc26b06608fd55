using GitOpsKafka.Cli.Import.Writing;

namespace GitOpsKafka.Cli.Import.Commands;

/// <summary>The report of an import. Immutable. The property names are a stable interface.</summary>
/// <param name="Warnings">The number of warnings that <c>validate</c> reports for the valid manifests.</param>
internal sealed record ImportDocument(
    bool DryRun,
    ImmutableArray<ImportDocument.FileEntry> Files,
    ImmutableArray<Omission> Omissions,
    ImmutableArray<MissingObject> Missing,
    int Warnings,
    ImmutableArray<string> Notes,
    ImmutableArray<NextStep> NextSteps
)
{
    /// <summary>Whether the directory describes exactly what the source contains.</summary>
    public bool Complete =>
        Omissions.IsEmpty
        && Missing.IsEmpty
        && Files.All(file => file.Errors is null && file.Outcome != FileOutcome.Kept);

    public static ImportDocument Of(
        ImportResult result,
        IReadOnlyList<ImportFile> files,
        IReadOnlyList<FileOutcome> outcomes,
        bool isDryRun
    ) =>
        new(
            isDryRun,
            [.. files.Zip(outcomes, ToEntry)],
            [.. result.Omissions],
            [.. result.Missing],
            files.Where(file => file.Errors.IsEmpty).Sum(file => file.Warnings),
            [.. result.Notes],
            [.. result.NextSteps]
        );

    private static FileEntry ToEntry(ImportFile file, FileOutcome outcome) =>
        new(
            file.Path,
            file.Manifest.Kind,
            file.Manifest.Namespace,
            file.Manifest.Name,
            outcome,
            file.Errors.IsEmpty ? null : file.Errors.ToList()
        );

    /// <param name="Path">The path relative to the output directory.</param>
    /// <param name="Errors">The validation errors, or null if the manifest is valid.</param>
    internal sealed record FileEntry(
        string Path,
        string Kind,
        string Namespace,
        string Name,
        FileOutcome Outcome,
        IReadOnlyList<string>? Errors
    );
}
