using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace GitOpsKafka.Core.Manifests.Yaml;

/// <summary>
/// Reads the events of the YAML parser, and reports errors with our own messages and the line numbers of the file. It
/// stops permanently at the first syntax error. Not thread-safe.
/// </summary>
internal sealed class YamlEventReader
{
    private readonly string _text;
    private readonly int _firstLine;
    private readonly ManifestErrorList _errors;
    private readonly Scanner _scanner;
    private readonly IParser _parser;
    private readonly YamlTabs _tabs;
    private readonly Stack<Mark> _brackets = [];

    /// <param name="firstLine">The line of the file on which the text begins.</param>
    /// <param name="isLenient">Whether to use <see cref="LenientYamlParser"/>.</param>
    public YamlEventReader(string text, int firstLine, ManifestErrorList errors, bool isLenient)
    {
        (_text, _firstLine, _errors) = (text, firstLine, errors);
        _tabs = new YamlTabs(text);
        _scanner = new Scanner(new StringReader(text), skipComments: true);
        _parser = isLenient ? new LenientYamlParser(text) : new Parser(_scanner);
    }

    public bool IsStopped { get; private set; }

    /// <summary>Whether the reader stopped because of a syntax error rather than an exceeded limit.</summary>
    public bool IsSyntaxBroken { get; private set; }

    /// <summary>Returns the next event, or null at the end of the text or after the reader has stopped.</summary>
    public ParsingEvent? Next()
    {
        if (IsStopped)
            return null;
        try
        {
            return _parser.MoveNext() ? Track(_parser.Current!) : null;
        }
        catch (YamlException error)
        {
            Stop(YamlSyntaxError.FromException(error, _text, _tabs));
        }
        catch (Exception error)
            when (error
                    is InvalidOperationException
                        or ArgumentException
                        or OverflowException
                        or FormatException
                        or IndexOutOfRangeException
            )
        {
            // For some invalid input, such as an unclosed "[", the YamlDotNet 18 scanner fails an internal check
            // instead of throwing a YamlException.
            Stop(
                YamlSyntaxError.WithoutPosition(
                    _scanner.CurrentPosition,
                    _brackets.TryPeek(out var openBracket) ? openBracket : null
                )
            );
        }

        IsSyntaxBroken = true;
        return null;
    }

    private ParsingEvent Track(ParsingEvent parsed)
    {
        if (
            parsed is NodeEvent
            && _brackets.Count == 0
            && _tabs.TakeTabBefore((int)parsed.Start.Line, (int)parsed.Start.Column) is { } tab
        )
            Report(tab, YamlRules.Tab, YamlSyntaxError.TabMessage);
        if (parsed is MappingStart { Style: MappingStyle.Flow } or SequenceStart { Style: SequenceStyle.Flow })
            _brackets.Push(parsed.Start);
        else if (parsed is MappingEnd or SequenceEnd)
            _ = _brackets.TryPop(out _);
        return parsed;
    }

    public void Report(ParsingEvent parsed, string rule, string message) =>
        Report(YamlSyntaxError.ToPosition(parsed.Start), rule, message);

    public void Stop(ParsingEvent parsed, string rule, string message) =>
        Stop((YamlSyntaxError.ToPosition(parsed.Start), rule, message));

    /// <summary>Converts a position in the parsed text to a position in the file.</summary>
    public TextPosition Position(Mark mark) => ToFilePosition(YamlSyntaxError.ToPosition(mark));

    private void Stop((TextPosition Position, string Rule, string Message) error)
    {
        IsStopped = true;
        Report(error.Position, error.Rule, error.Message);
    }

    private void Report(TextPosition position, string rule, string message) =>
        _errors.Add(ToFilePosition(position), rule, message);

    private TextPosition ToFilePosition(TextPosition position) =>
        position with
        {
            Line = position.Line + _firstLine - 1,
        };
}
