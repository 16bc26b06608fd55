using System.Text.RegularExpressions;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Tests.Unit.Docs;

public sealed partial class ReadmeTests
{
    public static TheoryData<string> Files =>
        [
            .. Directory
                .GetFiles(Checkout.Root, "*.md")
                .Concat(Directory.GetFiles(Path.Combine(Checkout.Root, "docs"), "*.md", SearchOption.AllDirectories))
                .Select(file => Path.GetRelativePath(Checkout.Root, file)),
        ];

    [Theory]
    [MemberData(nameof(Files))]
    public void Every_file_that_a_page_references_exists(string page)
    {
        var text = File.ReadAllText(Path.Combine(Checkout.Root, page));
        var folder = Path.GetDirectoryName(Path.Combine(Checkout.Root, page))!;

        var referenced = Paths()
            .Matches(text)
            .Select(match => Path.Combine(Checkout.Root, match.Groups["path"].Value))
            .Concat(Links().Matches(text).Select(match => Path.Combine(folder, match.Groups["path"].Value)));

        Assert.All(referenced, path => Assert.True(Path.Exists(path), path));
    }

    [Fact]
    public void Index_links_every_page_of_the_manual()
    {
        var docs = Path.Combine(Checkout.Root, "docs");
        var index = File.ReadAllText(Path.Combine(docs, "README.md"));
        var linked = Links().Matches(index).Select(match => match.Groups["path"].Value).Append("README.md");

        var pages = Directory.GetFiles(docs, "*.md").Concat(Directory.GetFiles(Path.Combine(docs, "guides"), "*.md"));

        Assert.Empty(pages.Select(page => Path.GetRelativePath(docs, page)).Except(linked));
    }

    [Theory]
    [MemberData(nameof(Files))]
    public void Every_section_link_matches_a_heading(string page)
    {
        var file = Path.Combine(Checkout.Root, page);

        foreach (Match link in SectionLinks().Matches(File.ReadAllText(file)))
        {
            var path = link.Groups["path"].Value;
            var target = path.Length == 0 ? file : Path.Combine(Path.GetDirectoryName(file)!, path);
            var anchors = File.ReadLines(target).Where(line => line.StartsWith('#')).Select(AnchorOf);
            Assert.True(anchors.Contains(link.Groups["anchor"].Value), $"{page}: {link.Value}");
        }
    }

    /// <summary>Returns the anchor that GitHub generates for a heading.</summary>
    private static string AnchorOf(string heading) =>
        string.Concat(
            heading
                .TrimStart('#', ' ')
                .ToLowerInvariant()
                .Replace(' ', '-')
                .Where(character => char.IsLetterOrDigit(character) || character is '-' or '_')
        );

    [GeneratedRegex(@"\]\((?<path>[A-Za-z0-9/._-]*)#(?<anchor>[^)]+)\)", RegexOptions.ExplicitCapture)]
    private static partial Regex SectionLinks();

    /// <summary>Matches source file paths in backticks, relative to the root of the checkout.</summary>
    [GeneratedRegex("`(?<path>[a-zA-Z]+/[A-Za-z/]+\\.cs)`", RegexOptions.ExplicitCapture)]
    private static partial Regex Paths();

    [GeneratedRegex(@"\]\((?<path>[A-Za-z.][A-Za-z0-9/._-]*)(#[a-z0-9-]+)?\)", RegexOptions.ExplicitCapture)]
    private static partial Regex Links();
}
