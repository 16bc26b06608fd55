using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Planning.Outlines;

namespace GitOpsKafka.Cli.Output;

/// <summary>Adds color to the lines of <see cref="PlanPrinter"/>. Pure.</summary>
internal static class PlanLines
{
    public static IEnumerable<StyledLine> Of(
        Plan plan,
        Func<Change, IEnumerable<string>> describe,
        Func<Change, ChangeOutline> outline
    ) => PlanPrinter.Print(plan, describe, outline).Select(line => StyledLine.Of((line, ToneOf(line))));

    public static Tone ToneOf(string line) =>
        line switch
        {
            ['+', ..] => Tone.Success,
            ['~' or '*', ..] => Tone.Warning,
            ['-' or '!', ..] => Tone.Error,
            _ when line.StartsWith("  blocked:", StringComparison.Ordinal)
                    || line.StartsWith("  risk:", StringComparison.Ordinal) => Tone.Error,
            _ when line.StartsWith("  from ", StringComparison.Ordinal)
                    || line.StartsWith("  generated objects:", StringComparison.Ordinal) => Tone.Faint,
            _ => Tone.Plain,
        };
}
