using System.Text.RegularExpressions;

namespace GitOpsKafka.Clients.Hosting;

/// <summary>
/// Keeps users' text from starting a line, controlling a terminal or changing the direction of text. It writes each
/// such character as <c>\u001b</c>, which is also how JSON and YAML escape it in a string. Pure.
/// </summary>
public static partial class TerminalText
{
    /// <summary>The control characters, the line and paragraph separators, and Unicode's <c>Bidi_Control</c>.</summary>
    private const string Controls = @"[\p{Cc}\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]";

    /// <summary>Returns the text as one line.</summary>
    public static string Escape(string text) => Control().Replace(text, EscapeMatch);

    /// <summary>Keeps tabs and line endings. The document's format must have escaped those in users' text.</summary>
    public static string EscapeDocument(string text) => ControlExceptLayout().Replace(text, EscapeMatch);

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

    private static string EscapeMatch(Match control) => $"\\u{(int)control.ValueSpan[0]:x4}";

    [GeneratedRegex(Controls)]
    private static partial Regex Control();

    [GeneratedRegex(@"(?![\t\n]|\r\n)" + Controls)]
    private static partial Regex ControlExceptLayout();
}
