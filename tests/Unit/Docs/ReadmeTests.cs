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
            Assert.True(HasAnchor(target, link.Groups["anchor"].Value), $"{page}: {link.Value}");
        }
    }

    [Fact]
    public void Every_page_and_anchor_in_messages_alerts_and_comments_exists()
    {
        var files = ProductFiles(Checkout.Root).ToList();

        var problems = files.SelectMany(file =>
            BrokenReferences(File.ReadAllText(file)).Select(reference => $"{file}: {reference} does not exist")
        );

        Assert.Contains(Path.Combine(Checkout.Root, "manifests", "monitoring", "rules.yaml"), files);
        Assert.Contains(Path.Combine(Checkout.Root, "core", "Status", "PodProblems.cs"), files);
        ManualPages.AssertNoProblems([.. problems]);
    }

    [Fact]
    public void Missing_pages_and_anchors_are_found_and_other_sites_are_ignored()
    {
        var broken = BrokenReferences(
            "See docs/gone.md, (docs/limits.md#gone), https://example.com/docs/other.md and docs/limits.md#console. "
                + "Run 'gitopskafka docs guides/gone.md' or 'gitopskafka docs guides/storage.md#expand-volumes'."
        );

        Assert.Equal(["docs/gone.md", "docs/limits.md#gone", "gitopskafka docs guides/gone.md"], broken);
    }

    /// <summary>Skips the tests, whose recordings name the pages of earlier releases, and build output.</summary>
    private static IEnumerable<string> ProductFiles(string folder) =>
        Directory
            .GetDirectories(folder)
            .Where(child => Path.GetFileName(child) is not ("tests" or "bin" or "obj" or "artifacts" or ".git"))
            .SelectMany(ProductFiles)
            .Concat(Directory.GetFiles(folder).Where(file => SourceFile().IsMatch(file)));

    private static IEnumerable<string> BrokenReferences(string text)
    {
        foreach (Match reference in PageReferences().Matches(text))
        {
            var page = Path.Combine(Checkout.Root, "docs", reference.Groups["path"].Value);
            var anchor = reference.Groups["anchor"];
            if (!File.Exists(page) || (anchor.Success && !HasAnchor(page, anchor.Value)))
                yield return reference.Value;
        }
    }

    private static bool HasAnchor(string page, string anchor) =>
        File.ReadLines(page).Any(line => line.StartsWith('#') && AnchorOf(line) == anchor);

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

    [GeneratedRegex(
        @"((?<![\w/])docs/|gitopskafka docs (docs/)?)(?<path>[\w/-]+\.md)(#(?<anchor>[\w-]+))?",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex PageReferences();

    [GeneratedRegex(@"(\.(cs|razor|js|json|ya?ml|tpl|txt|env|sh|md)|Kustomization)$", RegexOptions.ExplicitCapture)]
    private static partial Regex SourceFile();

    /// <summary>Matches source file paths in backticks, relative to the root of the checkout.</summary>
    [GeneratedRegex("`(?<path>[a-zA-Z]+/[A-Za-z/]+\\.cs)`", RegexOptions.ExplicitCapture)]
    private static partial Regex Paths();

    [GeneratedRegex(@"\]\((?<path>[A-Za-z.][A-Za-z0-9/._-]*)(#[a-z0-9-]+)?\)", RegexOptions.ExplicitCapture)]
    private static partial Regex Links();
}
