using System.Buffers;
using System.Globalization;
using System.Text;

namespace GitOpsKafka.Adapters.Hosting;

/// <summary>
/// Keeps users' text from starting a line, controlling a terminal or changing the direction of text. It writes each
/// such character as <c>\u001b</c>, which is also how JSON and YAML escape it in a string. Pure.
/// </summary>
public static class TerminalText
{
    /// <summary>The control characters, the line and paragraph separators, and Unicode's <c>Bidi_Control</c>.</summary>
    private static readonly SearchValues<char> Controls = SearchValues.Create([
        .. Enumerable.Range(0, 0xa0).Select(code => (char)code).Where(char.IsControl),
        .. "\u061c\u200e\u200f\u2028\u2029\u202a\u202b\u202c\u202d\u202e\u2066\u2067\u2068\u2069",
    ]);

    /// <summary>Returns the text as one line.</summary>
    public static string Escape(string text) => Escape(text, keepsLayout: false);

    /// <summary>Keeps tabs and line endings. The document's format must have escaped those in users' text.</summary>
    public static string EscapeDocument(string text) => Escape(text, keepsLayout: true);

    /// <summary>Returns the lines of a stack trace, in which each exception's message stays on one line.</summary>
    public static IEnumerable<string> LinesOf(Exception exception) =>
        EscapeMessages(exception.ToString(), exception).Split('\n').Select(line => Escape(line.TrimEnd('\r')));

    private static string EscapeMessages(string trace, Exception? exception)
    {
        if (exception is null)
            return trace;
        if (exception.Message.Length > 0)
            trace = trace.Replace(exception.Message, Escape(exception.Message), StringComparison.Ordinal);
        return exception is AggregateException aggregate
            ? aggregate.InnerExceptions.Aggregate(trace, EscapeMessages)
            : EscapeMessages(trace, exception.InnerException);
    }

    private static string Escape(string text, bool keepsLayout)
    {
        var rest = text.AsSpan();
        if (!rest.ContainsAny(Controls))
            return text;
        var escaped = new StringBuilder(text.Length);
        while (rest.IndexOfAny(Controls) is >= 0 and var index)
        {
            escaped.Append(rest[..index]);
            if (keepsLayout && rest[index..] is ['\t' or '\n', ..] or ['\r', '\n', ..])
                escaped.Append(rest[index]);
            else
                escaped.Append("\\u").Append(((int)rest[index]).ToString("x4", CultureInfo.InvariantCulture));
            rest = rest[(index + 1)..];
        }

        return escaped.Append(rest).ToString();
    }
}
