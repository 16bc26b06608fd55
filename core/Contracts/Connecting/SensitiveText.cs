namespace GitOpsKafka.Core.Contracts.Connecting;

/// <summary>
/// A password, key or token that is compared by value and redacted in its string and JSON forms. Immutable.
/// </summary>
public sealed record SensitiveText
{
    private readonly string _text;

    public SensitiveText(string text) => _text = text;

    /// <summary>Returns the text. Never put the result in a log, an event, a status or an exception.</summary>
    public string Reveal() => _text;

    public override string ToString() => "<redacted>";
}
