using System.Text.RegularExpressions;

namespace GitOpsKafka.Cli.Output;

/// <summary>
/// Puts users' text into Markdown as code, where GitHub, GitLab and Gitea render no markup, HTML, link or mention. A
/// delimiter is longer than every run of backticks in the text, so the text cannot end it
/// (https://spec.commonmark.org/0.31.2/#code-spans). Pure.
/// </summary>
internal static partial class MarkdownText
{
    private const int MaxLineLength = 500;

    public static string Span(string text)
    {
        var line = ToLine(text);
        var delimiter = new string('`', LongestRun(line) + 1);
        var padding = delimiter.Length > 1 || line.Length == 0 ? " " : "";
        return $"{delimiter}{padding}{line}{padding}{delimiter}";
    }

    /// <summary>Returns a fenced block that ends with a line break.</summary>
    public static string Block(string language, IEnumerable<string> lines)
    {
        var content = string.Join('\n', lines.Select(ToLine));
        var fence = new string('`', Math.Max(3, LongestRun(content) + 1));
        return $"{fence}{language}\n{content}\n{fence}\n";
    }

    /// <summary>Escapes line breaks and control characters, and truncates a long line.</summary>
    private static string ToLine(string text) => Print.Truncate(TerminalText.Escape(text), MaxLineLength);

    private static int LongestRun(string text) =>
        Backticks().Matches(text).Select(run => run.Length).DefaultIfEmpty().Max();

    [GeneratedRegex("`+")]
    private static partial Regex Backticks();
}
