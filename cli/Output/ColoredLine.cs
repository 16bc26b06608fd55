using System.Diagnostics;
using Spectre.Console;
using Spectre.Console.Rendering;

namespace GitOpsKafka.Cli.Output;

/// <summary>
/// Renders a line in the terminal's standard colors. It never wraps or truncates the line, and leaves that to the
/// terminal.
/// </summary>
internal sealed class ColoredLine(StyledLine line) : Renderable
{
    protected override IEnumerable<Segment> Render(RenderOptions options, int maxWidth) =>
        line
            .Parts.Select(part => new Segment(TerminalText.Escape(part.Text), StyleOf(part.Tone)))
            .Append(Segment.LineBreak);

    private static Style StyleOf(Tone tone) =>
        tone switch
        {
            Tone.Plain => Style.Plain,
            Tone.Strong => new Style(decoration: Decoration.Bold),
            Tone.Faint => new Style(decoration: Decoration.Dim),
            Tone.Success => new Style(Color.Green),
            Tone.Warning => new Style(Color.Olive),
            Tone.Error => new Style(Color.Maroon),
            _ => throw new UnreachableException(),
        };
}
