namespace GitOpsKafka.Core.Certificates;

/// <summary>
/// A private key in PEM format that is redacted in its string form. Only <see cref="Reveal"/> returns the text.
/// Immutable.
/// </summary>
public sealed class PrivateKeyPem(string pem)
{
    /// <summary>
    /// Returns the key, for signing or for writing its Secret. Never put the result in a log, an event or an exception.
    /// </summary>
    public string Reveal() => pem;

    public override string ToString() => "<private key>";
}
