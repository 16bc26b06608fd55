using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Cli.Desired;

/// <summary>The result of validating manifests. Immutable.</summary>
/// <param name="Files">All files that were read, including those without problems.</param>
/// <param name="Problems">The errors and warnings, sorted by file, line and column.</param>
internal sealed record ManifestReport(
    ImmutableArray<ManifestFile> Files,
    int Resources,
    ImmutableArray<Problem> Problems
)
{
    private readonly ILookup<string, ManifestDocument> _documents = Files
        .SelectMany(file => file.Documents.Select(document => (file.File, Document: document)))
        .ToLookup(entry => entry.File, entry => entry.Document);

    public int Errors => Problems.Count(problem => problem.IsError);

    public int Warnings => Problems.Length - Errors;

    /// <summary>How many documents belong to other tools.</summary>
    public int Skipped => Files.Sum(file => file.Skipped.Length);

    /// <summary>
    /// <c>3 files, 12 resources, 2 errors, 1 warning</c>, then <c>4 documents skipped</c> if any were.
    /// </summary>
    public string Summary =>
        $"{Print.Count(Files.Length, "file")}, {Print.Count(Resources, "resource")}, {Print.Count(Errors, "error")}, "
        + Print.Count(Warnings, "warning")
        + (Skipped > 0 ? $", {Print.Count(Skipped, "document")} skipped" : "");

    /// <summary>Returns the document that has the problem, or null if the problem concerns the whole file.</summary>
    public ManifestDocument? DocumentOf(Problem problem) =>
        _documents[problem.Parsed.File].LastOrDefault(document => document.Line <= problem.Parsed.Line);

    public static ManifestReport Of(ManifestInput input, Revision revision, bool isStrict) =>
        new(
            input.Files,
            input.Resources,
            [
                .. revision
                    .Errors.Select(error => new Problem(error, true))
                    .Concat(revision.Warnings.Select(warning => new Problem(warning, isStrict || IsBlocking(warning))))
                    .Select(problem => problem with { Error = input.Locate(problem.Error) })
                    .OrderBy(problem => problem.Error.File, StringComparer.Ordinal)
                    .ThenBy(problem => problem.Error.Line)
                    .ThenBy(problem => problem.Error.Column),
            ]
        );

    /// <summary>
    /// Returns whether the warning blocks its resource. The reconciler accepts such a revision, but never applies that
    /// resource.
    /// </summary>
    private static bool IsBlocking(ManifestError warning) => warning.RuleId == SchemaRules.ManifestTooLarge;
}

/// <summary>An error or warning in a manifest. Immutable.</summary>
/// <param name="IsError">False for a warning.</param>
internal sealed record Problem(ManifestError Error, bool IsError)
{
    /// <summary>
    /// The error at its position in the parsed text, which for a rendered resource is the tool's output.
    /// </summary>
    public ManifestError Parsed { get; } = Error;

    public string Severity => IsError ? "error" : "warning";

    /// <summary>The message, prefixed with the field path if there is one.</summary>
    public string Text => Error.Path is null ? Error.Message : $"{Error.Path}: {Error.Message}";
}
