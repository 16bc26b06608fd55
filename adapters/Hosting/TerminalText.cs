using System.Globalization;

namespace GitOpsKafka.Adapters.Hosting;

/// <summary>Escapes terminal control characters and characters that change the direction of text.</summary>
public static class TerminalText
{
    public static string Escape(string text) =>
        text.All(IsSafe) ? text : string.Concat(text.Select(c => IsSafe(c) ? c.ToString() : $"\\u{(int)c:x4}"));

    // Newlines are allowed. They come only from the stack traces of --verbose.
    private static bool IsSafe(char c) =>
        c is '\n'
        || !(
            char.IsControl(c)
            || CharUnicodeInfo.GetUnicodeCategory(c)
                is UnicodeCategory.LineSeparator
                    or UnicodeCategory.ParagraphSeparator
            || c is (>= '\u202a' and <= '\u202e') or (>= '\u2066' and <= '\u2069')
        );
}
