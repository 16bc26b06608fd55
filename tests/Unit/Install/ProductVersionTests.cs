using System.Text.RegularExpressions;
using GitOpsKafka.Cli.Install;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Unit.Docs;

namespace GitOpsKafka.Tests.Unit.Install;

/// <summary>Compares each copy of the version with its source, which is <c>Directory.Build.props</c>.</summary>
public sealed partial class ProductVersionTests
{
    [Theory]
    [InlineData("Directory.Build.props", "<Version>VERSION</Version>")]
    [InlineData("manifests/chart/Chart.yaml", "version: VERSION")]
    [InlineData("manifests/chart/Chart.yaml", "appVersion: VERSION")]
    [InlineData("manifests/install/kustomization.yaml", "newTag: VERSION")]
    [InlineData("tests/EndToEnd/Fixtures/ProductImage.cs", "public const string Tag = \"VERSION\";")]
    public void File_declares_the_version_of_the_CLI(string file, string declaration) =>
        Assert.Contains(
            declaration.Replace("VERSION", ProductVersion.Number, StringComparison.Ordinal),
            File.ReadLines(Path.Combine(Checkout.Root, file)).Select(line => line.Trim())
        );

    [Fact]
    public void Manifests_and_pages_name_the_current_image_archive_and_tag()
    {
        var copies = Directory
            .GetFiles(Path.Combine(Checkout.Root, "manifests"), "*.yaml", SearchOption.AllDirectories)
            .Append("cli/Install/installation.yaml")
            .Concat(ManualPages.All())
            .SelectMany(file =>
                VersionCopy()
                    .Matches(File.ReadAllText(Path.Combine(Checkout.Root, file)))
                    .Select(match => (File: file, Version: match.Groups["version"].Value))
            )
            .ToList();

        var problems = copies
            .Where(copy => copy.Version != ProductVersion.Number)
            .Select(copy => $"{copy.File}: replace {copy.Version} with {ProductVersion.Number}");

        Assert.NotEmpty(copies);
        ManualPages.AssertNoProblems([.. problems]);
    }

    [GeneratedRegex(
        @"(gitopskafka[:-]|newTag: |rev: v)(?<version>\d+\.\d+\.\d+(-(alpha|beta|rc)\.\d+)?)",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex VersionCopy();
}
