using GitOpsKafka.Queries;

namespace GitOpsKafka.Cli.Output;

/// <summary>Maps the levels of the read model to the styles of the console. Pure.</summary>
internal static class Tones
{
    public static Tone ToTone(this StatusLevel level) =>
        level switch
        {
            StatusLevel.Neutral => Tone.Plain,
            StatusLevel.Inactive => Tone.Faint,
            StatusLevel.Success => Tone.Success,
            StatusLevel.Warning => Tone.Warning,
            StatusLevel.Error => Tone.Error,
            _ => throw new ArgumentOutOfRangeException(nameof(level)),
        };
}
