using GitOpsKafka.Cli.Desired;

namespace GitOpsKafka.Cli.Output;

/// <summary>
/// Formats problems like compiler diagnostics, so that editors and CI systems can link to their location. Pure.
/// </summary>
internal static class ProblemLines
{
    /// <summary>
    /// Returns a line for each problem, such as <c>topics/orders.yaml:12:5: error: spec.partitions: Invalid value: 0:
    /// must be at least 1 [KT-07]</c>.
    /// </summary>
    public static IEnumerable<StyledLine> Of(ManifestReport report) => report.Problems.Select(Of);

    public static StyledLine Of(Problem problem) =>
        StyledLine.Of(
            ($"{Location(problem)}: ", Tone.Strong),
            ($"{problem.Severity}: ", problem.IsError ? Tone.Error : Tone.Warning),
            (problem.Text, Tone.Plain),
            ($" [{problem.Error.RuleId}]", Tone.Faint)
        );

    /// <summary>
    /// Returns a line for each skipped document, such as <c>apps/namespace.yaml:1: skipped: v1 Namespace streaming</c>.
    /// </summary>
    public static IEnumerable<StyledLine> Skipped(IEnumerable<ManifestFile> files) =>
        from file in files
        from document in file.Skipped
        select StyledLine.Of(($"{document.File}:{document.Line}: skipped: {document.Description}", Tone.Faint));

    private static string Location(Problem problem) =>
        problem.Error.Line == 0
            ? problem.Error.File
            : $"{problem.Error.File}:{problem.Error.Line}:{problem.Error.Column}";
}
