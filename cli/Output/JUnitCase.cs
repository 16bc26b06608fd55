using GitOpsKafka.Cli.Desired;

namespace GitOpsKafka.Cli.Output;

/// <summary>A JUnit test case for one document of a file, or for the whole file. Immutable.</summary>
/// <param name="Line">The first line of the document; 0 for the whole file.</param>
internal sealed record JUnitCase(string File, int Line, string Name, ImmutableArray<Problem> Problems)
{
    public IEnumerable<Problem> Errors => Problems.Where(problem => problem.IsError);

    public IEnumerable<Problem> Warnings => Problems.Where(problem => !problem.IsError);

    /// <summary>
    /// Returns the test cases, sorted by file and line. A file has its own test case if it has no documents, or has
    /// problems outside them.
    /// </summary>
    public static IEnumerable<JUnitCase> Of(ManifestReport report)
    {
        var problems = report.Problems.ToLookup(problem =>
            (problem.Parsed.File, report.DocumentOf(problem)?.Line ?? 0)
        );
        var documents =
            from file in report.Files
            from document in file.Documents
            select new JUnitCase(
                file.File,
                document.Line,
                document.Name.Length > 0 ? document.Name : $"line {document.Line}",
                [.. problems[(file.File, document.Line)]]
            );
        var files = report
            .Files.Where(file => file.Documents.IsEmpty)
            .Select(file => file.File)
            .Union(
                report
                    .Problems.Where(problem => report.DocumentOf(problem) is null)
                    .Select(problem => problem.Parsed.File)
            )
            .Select(file => new JUnitCase(file, 0, file, [.. problems[(file, 0)]]));
        return documents.Concat(files).OrderBy(test => test.File, StringComparer.Ordinal).ThenBy(test => test.Line);
    }
}
