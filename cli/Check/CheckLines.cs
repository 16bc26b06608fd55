using GitOpsKafka.Cli.Output;

namespace GitOpsKafka.Cli.Check;

/// <summary>Formats the result of a check as one line, followed by its remedy. Pure.</summary>
internal static class CheckLines
{
    private const int StatusWidth = 9;
    private const int NameWidth = 17;

    public static IEnumerable<StyledLine> Of(CheckResult result)
    {
        var (status, tone) = result.Status switch
        {
            CheckStatus.Passed => ("passed", Tone.Success),
            CheckStatus.Warning => ("warning", Tone.Warning),
            _ => ("failed", Tone.Error),
        };
        yield return StyledLine.Of(
            (status.PadRight(StatusWidth), tone),
            (result.Name.PadRight(NameWidth), Tone.Strong),
            (result.Message.ReplaceLineEndings(" "), Tone.Plain)
        );
        if (result.Remedy is not null)
            yield return StyledLine.Plain($"{new string(' ', StatusWidth + NameWidth)}remedy: {result.Remedy}");
    }
}
