using System.Text.RegularExpressions;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters.Connect;

/// <summary>
/// Converts MirrorMaker's lists of regular expressions to patterns whose only wildcard is an asterisk.
/// </summary>
internal static partial class MirrorPatterns
{
    /// <summary>Returns the patterns, or null if an expression needs more than <c>.*</c> and alternatives.</summary>
    public static List<string>? Convert(string expressions)
    {
        var alternatives = expressions
            .Split([',', '|'], StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
            .Select(expression => expression.TrimStart('^').TrimEnd('$'))
            .ToList();
        return alternatives.TrueForAll(Simple().IsMatch)
            ? alternatives.ConvertAll(expression =>
                Token().Replace(expression, token => token.Value == ".*" ? "*" : token.Value[1..])
            )
            : null;
    }

    /// <summary>
    /// Returns whether a dot matches any character in the expressions, but only a dot in the patterns.
    /// </summary>
    public static bool HasUnescapedDot(string expressions) => Token().Replace(expressions, "").Contains('.');

    [GeneratedRegex(@"^(\.\*|\\[.-]|[a-zA-Z0-9._-])+\z", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex Simple();

    [GeneratedRegex(@"\\[.-]|\.\*")]
    private static partial Regex Token();
}
