namespace GitOpsKafka.Cli.Output;

/// <summary>A line of text whose parts each have a tone. Immutable.</summary>
internal sealed record StyledLine(ImmutableArray<StyledText> Parts)
{
    public static StyledLine Empty { get; } = new([]);

    public static StyledLine Plain(string text) => new([new StyledText(text, Tone.Plain)]);

    public static StyledLine Of(params ReadOnlySpan<(string Text, Tone Tone)> parts)
    {
        var texts = ImmutableArray.CreateBuilder<StyledText>(parts.Length);
        foreach (var (text, tone) in parts)
            texts.Add(new StyledText(text, tone));
        return new StyledLine(texts.DrainToImmutable());
    }

    /// <summary>Returns the text as it is printed: on one line, and without control characters.</summary>
    public override string ToString() => TerminalText.Escape(string.Concat(Parts.Select(part => part.Text)));
}

internal sealed record StyledText(string Text, Tone Tone)
{
    public static implicit operator StyledText(string text) => new(text, Tone.Plain);
}

/// <summary>The semantic style of a piece of text. The console maps it to a color.</summary>
internal enum Tone
{
    Plain,
    Strong,
    Faint,
    Success,
    Warning,
    Error,
}
