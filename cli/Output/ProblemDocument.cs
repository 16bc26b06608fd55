using GitOpsKafka.Cli.Desired;

namespace GitOpsKafka.Cli.Output;

/// <summary>The JSON and YAML form of a validation result. The property names are a stable interface.</summary>
/// <param name="Files">How many files were read.</param>
/// <param name="Skipped">How many documents belong to other tools.</param>
internal sealed record ProblemDocument(
    int Files,
    int Resources,
    int Errors,
    int Warnings,
    int Skipped,
    IEnumerable<ProblemDocument.Entry> Problems
)
{
    public static ProblemDocument Of(ManifestReport report) =>
        new(
            report.Files.Length,
            report.Resources,
            report.Errors,
            report.Warnings,
            report.Skipped,
            report.Problems.Select(Entry.Of)
        );

    /// <param name="Line">The line number, starting at 1; 0 if the problem concerns the whole file.</param>
    internal sealed record Entry(
        string Severity,
        string File,
        int Line,
        int Column,
        string? Path,
        string Rule,
        string Message
    )
    {
        public static Entry Of(Problem problem) =>
            new(
                problem.Severity,
                problem.Error.File,
                problem.Error.Line,
                problem.Error.Column,
                problem.Error.Path?.ToString(),
                problem.Error.RuleId,
                problem.Error.Message
            );
    }
}
