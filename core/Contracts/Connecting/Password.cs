using System.Security.Cryptography;

namespace GitOpsKafka.Core.Contracts.Connecting;

/// <summary>
/// A password that is redacted in its string form. Only <see cref="Reveal"/> returns the text. Immutable.
/// </summary>
public sealed class Password(string text)
{
    /// <summary>Only characters that need no escaping in a shell, a URL or a configuration file.</summary>
    private const string Characters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";

    /// <summary>A length of 32 characters gives 190 bits of entropy.</summary>
    private const int Length = 32;

    /// <summary>Generates a password with the system's random number generator.</summary>
    public static Password Create() => new(RandomNumberGenerator.GetString(Characters, Length));

    /// <summary>Returns whether the password has the length and the characters of a generated one.</summary>
    public bool LooksGenerated() => text.Length == Length && text.All(char.IsAsciiLetterOrDigit);

    /// <summary>
    /// Returns the password, for Kafka or for writing its Secret. Never put the result in a log, an event or an
    /// exception.
    /// </summary>
    public string Reveal() => text;

    public override string ToString() => "<password>";
}
