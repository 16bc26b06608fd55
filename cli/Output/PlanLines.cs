namespace GitOpsKafka.Cli.Output;

/// <summary>Adds color to the lines of <see cref="PlanPrinter"/>. Pure.</summary>
internal static class PlanLines
{
    public static StyledLine Style(PlanLine line) => StyledLine.Of((line.Text, ToneOf(line.Kind)));

    private static Tone ToneOf(PlanLineKind kind) =>
        kind switch
        {
            PlanLineKind.Creation => Tone.Success,
            PlanLineKind.Update => Tone.Warning,
            PlanLineKind.Danger => Tone.Error,
            PlanLineKind.Detail => Tone.Faint,
            _ => Tone.Plain,
        };
}
