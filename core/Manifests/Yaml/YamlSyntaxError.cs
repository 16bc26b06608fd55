using YamlDotNet.Core;

namespace GitOpsKafka.Core.Manifests.Yaml;

/// <summary>
/// Converts the errors of the YAML parser to our own messages. Positions are relative to the parsed text.
/// </summary>
internal static class YamlSyntaxError
{
    public const string TabMessage = "YAML does not allow tabs for indentation; use spaces";

    /// <summary>The characters that users often put at the start of a plain value, where YAML reserves them.</summary>
    private const string Indicators = "*&@%`";

    /// <param name="text">The parsed text.</param>
    public static (TextPosition Position, string Rule, string Message) FromException(
        YamlException error,
        string text,
        YamlTabs tabs
    )
    {
        var line = (int)error.Start.Line;
        // The parser reports the key or value before the tab. A tab that indents the reported line is the cause,
        // regardless of the parser's message.
        if (
            tabs.FindFirstTab(line, includeLaterLines: error.Message.Contains(" tab ", StringComparison.Ordinal)) is
            { } tab
        )
            return (tab, YamlRules.Tab, TabMessage);
        if (FindIndicator(error, text) is { } indicator)
        {
            var advice = $"invalid YAML: {indicator} has a special meaning here; quote a value that starts with it";
            return (ToPosition(error.Start), YamlRules.Syntax, advice);
        }

        var reason = error.Message.TrimEnd('.');
        return (
            new TextPosition(line, (int)error.Start.Column),
            YamlRules.Syntax,
            $"invalid YAML: {char.ToLowerInvariant(reason[0])}{reason[1..]}"
        );
    }

    /// <summary>Returns the error for a parser that failed without reporting a position.</summary>
    /// <param name="reached">The position up to which the parser had read.</param>
    /// <param name="openBracket">The position of the innermost open bracket or brace.</param>
    public static (TextPosition Position, string Rule, string Message) WithoutPosition(
        Mark reached,
        Mark? openBracket
    ) =>
        openBracket is { } bracket
            ? (ToPosition(bracket), YamlRules.Syntax, "invalid YAML: this bracket or brace is not closed")
            : (ToPosition(reached), YamlRules.Syntax, "invalid YAML: unexpected text here");

    public static TextPosition ToPosition(Mark mark) => new((int)mark.Line, (int)mark.Column);

    /// <summary>Returns the reserved character at which the scanner has failed, or null.</summary>
    private static char? FindIndicator(YamlException error, string text)
    {
        var isAtTokenStart =
            error.Message.Contains("an anchor or alias", StringComparison.Ordinal)
            || error.Message.Contains("cannot start any token", StringComparison.Ordinal);
        var index = (int)error.Start.Index;
        return isAtTokenStart && index < text.Length && Indicators.Contains(text[index]) ? text[index] : null;
    }
}
