using GitOpsKafka.Cli.Desired;

namespace GitOpsKafka.Cli.Output;

/// <summary>The JSON and YAML form of a validation result. The property names are a stable interface.</summary>
internal static class ProblemDocument
{
    public static object Of(ManifestReport report) =>
        new
        {
            // How many files were read.
            files = report.Files.Length,
            resources = report.Resources,
            errors = report.Errors,
            warnings = report.Warnings,
            // How many documents belong to other tools.
            skipped = report.Skipped,
            problems = report.Problems.Select(problem => new
            {
                severity = problem.Severity,
                file = problem.Error.File,
                // The line number, starting at 1; 0 if the problem concerns the whole file.
                line = problem.Error.Line,
                column = problem.Error.Column,
                path = problem.Error.Path?.ToString(),
                rule = problem.Error.RuleId,
                message = problem.Error.Message,
            }),
        };
}
