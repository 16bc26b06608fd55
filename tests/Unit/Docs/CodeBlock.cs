using System.Text.RegularExpressions;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Tests.Unit.Docs;

/// <summary>A fenced code block of a Markdown page.</summary>
/// <param name="Page">The path of the page, relative to the root of the checkout.</param>
/// <param name="Line">The line of the page on which the text begins.</param>
internal sealed partial record CodeBlock(string Page, int Line, string Language, string Text)
{
    /// <summary>Returns the blocks of all pages except the decision records, which may show rejected designs.</summary>
    public static IEnumerable<CodeBlock> InManual() =>
        ManualPages
            .All()
            .Where(page => !page.StartsWith("docs/decisions/", StringComparison.Ordinal))
            .SelectMany(page => Parse(page, File.ReadAllText(Path.Combine(Checkout.Root, page))));

    public static IEnumerable<CodeBlock> Parse(string page, string markdown)
    {
        foreach (Match match in Fence().Matches(markdown))
        {
            var body = match.Groups["body"];
            var indent = match.Groups["indent"].Length;
            var lines = body.Value.Split('\n').Select(line => line[Math.Min(indent, line.Length)..]);
            var firstLine = markdown.AsSpan(0, body.Index).Count('\n') + 1;
            yield return new CodeBlock(page, firstLine, match.Groups["language"].Value, string.Join('\n', lines));
        }
    }

    [GeneratedRegex(
        @"^(?<indent> *)```(?<language>\w*)[^\n]*\n(?<body>.*?)^ *```",
        RegexOptions.Multiline | RegexOptions.Singleline | RegexOptions.ExplicitCapture
    )]
    private static partial Regex Fence();
}
