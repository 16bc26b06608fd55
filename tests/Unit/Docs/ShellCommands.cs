using System.Text.RegularExpressions;

namespace GitOpsKafka.Tests.Unit.Docs;

/// <summary>Finds the <c>gitopskafka</c> commands in a shell block.</summary>
internal static partial class ShellCommands
{
    /// <summary>Returns the arguments of each command, without quotes, redirections and comments.</summary>
    public static IEnumerable<string[]> Of(CodeBlock block)
    {
        var script = HereDocument().Replace(block.Text, "${rest}").Replace("\\\n", " ", StringComparison.Ordinal);
        var lines = block.Language switch
        {
            "sh" or "bash" or "shell" => script.Split('\n'),
            "console" => script
                .Split('\n')
                .Where(line => line.StartsWith("$ ", StringComparison.Ordinal))
                .Select(line => line[2..]),
            _ => [],
        };
        return lines.SelectMany(SplitCommands).Select(ArgumentsOf).OfType<string[]>();
    }

    private static IEnumerable<string[]> SplitCommands(string line)
    {
        var words = new List<string>();
        foreach (Match token in Token().Matches(line))
        {
            if (token.Groups["word"].Success)
            {
                words.Add(Quoted().Replace(token.Value, "${text}"));
            }
            else if (token.Groups["separator"].Success)
            {
                yield return [.. words];
                words.Clear();
            }
        }

        yield return [.. words];
    }

    /// <returns>Null if the words run another program.</returns>
    private static string[]? ArgumentsOf(string[] words) =>
        words.SkipWhile(word => word is "exec" or "{" || word.Contains('=', StringComparison.Ordinal)).ToArray() switch
        {
            ["gitopskafka", .. var arguments] => arguments,
            ["kubectl", "gitopskafka", .. var arguments] => arguments,
            ["dotnet", "run", "--project", "cli", "--", .. var arguments] => arguments,
            ["kubectl", .. var rest] when rest.Contains("--") => ArgumentsOf(rest[(Array.IndexOf(rest, "--") + 1)..]),
            _ => null,
        };

    [GeneratedRegex(
        @"<<-?'?(?<end>\w+)'?(?<rest>[^\n]*)\n.*?^\k<end>$",
        RegexOptions.Multiline | RegexOptions.Singleline | RegexOptions.ExplicitCapture
    )]
    private static partial Regex HereDocument();

    /// <summary>Matches a comment, a separator, a redirection with its target, or a word.</summary>
    [GeneratedRegex(
        """\#.*|(?<separator>[<$]\(|[|&;()])|\d?[<>]+&?\s*[^\s|&;()]+|(?<word>('[^']*'|"[^"]*"|[^\s|&;()<>'"])+)""",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex Token();

    [GeneratedRegex("'(?<text>[^']*)'|\"(?<text>[^\"]*)\"", RegexOptions.ExplicitCapture)]
    private static partial Regex Quoted();
}
