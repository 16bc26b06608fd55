using System.Buffers;

namespace GitOpsKafka.Core.Manifests.Yaml;

/// <summary>
/// Formats strings so that every YAML parser, including a YAML 1.1 parser, reads the same string back.
/// </summary>
internal static class YamlQuoting
{
    private static readonly SearchValues<char> PlainCharacters = SearchValues.Create(
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789 -_./:#,()[]{}+*=<>|&%@$^~!?;'\"`\\"
    );

    private static readonly SearchValues<char> PlainStartCharacters = SearchValues.Create(
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz/_($^"
    );

    /// <summary>The words that YAML 1.1 reads as a boolean, null or a special number.</summary>
    private static readonly HashSet<string> ReservedWords = new(
        ["y", "n", "yes", "no", "on", "off", "true", "false", "null", ".inf", ".nan"],
        StringComparer.OrdinalIgnoreCase
    );

    /// <summary>
    /// Formats a string as a literal block if it has several lines that a block preserves, as a plain scalar if that is
    /// safe, and otherwise in double quotes.
    /// </summary>
    /// <param name="indent">The number of spaces before each line of a block.</param>
    public static string Format(string text, int indent) =>
        CanBeBlock(text) ? FormatBlock(text, indent) : FormatInline(text);

    /// <summary>Formats a string on one line, either plain or in double quotes.</summary>
    public static string FormatInline(string text) => CanBePlain(text) ? text : FormatQuoted(text);

    private static bool CanBePlain(string text) =>
        text.Length > 0
        && (PlainStartCharacters.Contains(text[0]) || IsJsonPath(text))
        && !ReservedWords.Contains(text)
        && text[^1] is not (' ' or ':')
        && !text.AsSpan().ContainsAnyExcept(PlainCharacters)
        && !text.Contains(": ", StringComparison.Ordinal)
        && !text.Contains(" #", StringComparison.Ordinal)
        && !HasAliasIndicator(text);

    /// <summary>
    /// YamlDotNet reads an asterisk after a space as an alias, even inside a string, and an ampersand as an anchor.
    /// </summary>
    private static bool HasAliasIndicator(string text) =>
        text.Contains(" *", StringComparison.Ordinal) || text.Contains(" &", StringComparison.Ordinal);

    /// <summary>
    /// Returns whether the text starts like <c>.spec.version</c>. A dot followed by a letter is not a number, except
    /// for <c>.inf</c> and <c>.nan</c>.
    /// </summary>
    private static bool IsJsonPath(string text) => text.Length > 1 && text[0] == '.' && char.IsAsciiLetter(text[1]);

    /// <summary>
    /// Returns whether a literal block preserves the text. It must have several lines of printable ASCII, end with at
    /// most one line feed, not start with white space or an empty line, and have no trailing spaces.
    /// </summary>
    private static bool CanBeBlock(string text) =>
        text.AsSpan().TrimEnd('\n') is { IsEmpty: false } body
        && body.Contains('\n')
        && text.Length - body.Length <= 1
        && !char.IsWhiteSpace(body[0])
        && !text.Any(c => c is not '\n' and (< ' ' or > '~'))
        && !text.Contains(" \n", StringComparison.Ordinal)
        && body[^1] != ' ';

    private static string FormatBlock(string text, int indent)
    {
        var margin = new string(' ', indent);
        var lines = text.TrimEnd('\n').Split('\n').Select(line => line.Length == 0 ? "" : margin + line);
        return $"{(text.EndsWith('\n') ? "|" : "|-")}\n{string.Join('\n', lines)}";
    }

    /// <summary>The encoder of JSON escapes every character that YAML does not allow.</summary>
    private static string FormatQuoted(string text) =>
        YamlText.FromJson(JsonSerializer.Serialize(text, ResourceJson.RelaxedEscaping));
}
