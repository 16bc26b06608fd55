using System.Text.RegularExpressions;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Tests.Unit.Docs;

public sealed partial class DocumentedPathTests
{
    [Fact]
    public void Every_repository_path_in_backticks_exists()
    {
        var problems = ManualPages
            .All()
            .SelectMany(page =>
                MissingPaths(File.ReadAllText(Path.Combine(Checkout.Root, page)))
                    .Select(path => $"{page}: {path} does not exist")
            );

        ManualPages.AssertNoProblems([.. problems]);
    }

    [Fact]
    public void Missing_files_and_folders_are_found_and_other_names_are_ignored()
    {
        var missing = MissingPaths(
            "`docs/examples` `docs/gone.md` `./gone.sh` `gone/Kafka` `gone/x/Gone.cs` `apache/kafka` `.git/hooks/x`"
        );

        Assert.Equal(["docs/gone.md", "./gone.sh", "gone/Kafka", "gone/x/Gone.cs"], missing);
    }

    private static IEnumerable<string> MissingPaths(string markdown) =>
        QuotedPath()
            .Matches(markdown)
            .Select(match => match.Groups["path"].Value)
            .Where(path => IsInRepository(path) && !Path.Exists(Path.Combine(Checkout.Root, path)));

    /// <summary>
    /// Tells repository paths from image names, annotations and paths in the reader's repository. Source paths are
    /// recognized by their form, so that they are still checked after their top-level folder is renamed.
    /// </summary>
    private static bool IsInRepository(string path)
    {
        var folder = path.Split('/')[0];
        return SourcePath().IsMatch(path)
            || (folder != ".git" && Directory.Exists(Path.Combine(Checkout.Root, folder)));
    }

    [GeneratedRegex(@"`(?<path>[\w.-]+/[\w./-]*)`", RegexOptions.ExplicitCapture)]
    private static partial Regex QuotedPath();

    [GeneratedRegex(@"\.cs$|^[a-z]+(/[A-Z][a-z]\w*)+$", RegexOptions.ExplicitCapture)]
    private static partial Regex SourcePath();
}
