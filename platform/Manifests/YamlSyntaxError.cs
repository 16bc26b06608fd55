using YamlDotNet.Core;

namespace GitOpsKafka.Platform.Manifests;

/// <summary>
/// Converts the errors of the YAML parser to our own messages. Positions are relative to the parsed text.
/// </summary>
internal static class YamlSyntaxError
{
    public const string TabMessage = "YAML does not allow tabs for indentation; use spaces";

    public static (TextPosition Position, string Rule, string Message) FromException(YamlException error, YamlTabs tabs)
    {
        var line = (int)error.Start.Line;
        // The parser reports the key or value before the tab. A tab that indents the reported line is the cause,
        // regardless of the parser's message.
        if (
            tabs.FindFirstTab(line, includeLaterLines: error.Message.Contains(" tab ", StringComparison.Ordinal)) is
            { } tab
        )
            return (tab, YamlRules.Tab, TabMessage);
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
}
