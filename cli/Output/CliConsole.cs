using GitOpsKafka.Cli.Install;
using Spectre.Console;

namespace GitOpsKafka.Cli.Output;

/// <summary>
/// Writes data to standard output and diagnostics to standard error. It uses color only on a terminal. It escapes
/// line breaks and control characters, because the text comes from repositories and topics that other people can write
/// to. Not thread-safe.
/// </summary>
internal sealed class CliConsole(
    TextWriter output,
    TextWriter error,
    bool isOutputColored = false,
    bool isErrorColored = false
) : IInstallReporter
{
    private readonly IAnsiConsole? _output = isOutputColored ? CreateAnsiConsole(output) : null;
    private readonly IAnsiConsole? _error = isErrorColored ? CreateAnsiConsole(error) : null;

    public TextWriter Output => output;

    public TextWriter Error => error;

    /// <summary>Receives each line with its tones instead of the writers; null to write the lines.</summary>
    public Action<StyledLine>? Receiver { get; init; }

    public static CliConsole OfProcess()
    {
        // Any non-empty value of NO_COLOR disables color: https://no-color.org.
        var isColorEnabled =
            string.IsNullOrEmpty(Environment.GetEnvironmentVariable("NO_COLOR"))
            && Environment.GetEnvironmentVariable("TERM") != "dumb";
        return new CliConsole(
            Console.Out,
            Console.Error,
            isColorEnabled && !Console.IsOutputRedirected,
            isColorEnabled && !Console.IsErrorRedirected
        );
    }

    public void Write(StyledLine line) => Write(output, _output, line);

    public void Write(IEnumerable<StyledLine> lines)
    {
        foreach (var line in lines)
            Write(line);
    }

    /// <summary>Writes the CLI's own text of several lines.</summary>
    public void WriteLines(string text) => Write(text.Split('\n').Select(StyledLine.Plain));

    /// <summary>Writes a document, such as JSON or YAML, and adds a final newline if it has none.</summary>
    public void WriteData(string text) =>
        output.Write(TerminalText.EscapeDocument(text.EndsWith('\n') ? text : text + "\n"));

    /// <param name="format"><c>json</c> or <c>yaml</c>.</param>
    public void WriteDocument<T>(string format, T document) =>
        WriteData(format == "yaml" ? DocumentSerializer.Yaml(document) : DocumentSerializer.Json(document));

    /// <summary>Writes the lines for the formats <c>text</c> and <c>table</c>, and otherwise the document.</summary>
    public void WriteResult<T>(string format, T document, Func<IEnumerable<StyledLine>> lines)
    {
        if (format is "text" or "table")
            Write(lines());
        else
            WriteDocument(format, document);
    }

    public void Note(StyledLine line) => Write(error, _error, line);

    public void Note(string text) => Note(StyledLine.Plain(text));

    public void NoteError(string text) => Note(StyledLine.Of(("error: ", Tone.Error), (text, Tone.Plain)));

    /// <summary>Prints an error, and returns <see cref="ExitCode.Findings"/>.</summary>
    public int Fail(string text)
    {
        NoteError(text);
        return ExitCode.Findings;
    }

    void IInstallReporter.Report(string text) => Write(StyledLine.Plain(text));

    void IInstallReporter.ReportSuccess(string text) => Write(StyledLine.Of((text, Tone.Success)));

    public void Warn(string text) => Note(StyledLine.Of(("warning: ", Tone.Warning), (text, Tone.Plain)));

    private void Write(TextWriter writer, IAnsiConsole? ansi, StyledLine line)
    {
        if (Receiver is not null)
            Receiver(line);
        else if (ansi is not null)
            ansi.Write(new ColoredLine(line));
        else
            writer.Write($"{line}\n");
    }

    private static IAnsiConsole CreateAnsiConsole(TextWriter writer) =>
        AnsiConsole.Create(
            new AnsiConsoleSettings
            {
                Out = new AnsiConsoleOutput(writer),
                Ansi = AnsiSupport.Yes,
                ColorSystem = ColorSystemSupport.Standard,
                Interactive = InteractionSupport.No,
            }
        );
}
