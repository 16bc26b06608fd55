namespace GitOpsKafka.Core.Rules.KafkaSettings;

/// <summary>Identifies settings whose values may be secrets, and prints values without revealing a secret.</summary>
public static class SecretSettings
{
    private static readonly string[] SecretWords =
    [
        "password",
        "passphrase",
        "secret",
        "token",
        "jaas",
        "credential",
        "keystore.key",
        "private.key",
    ];

    /// <summary>Returns true if the value contains a literal secret instead of a reference to one (KIP-421).</summary>
    /// <param name="definition">Kafka's definition of the setting; null for a plugin's setting.</param>
    internal static bool ContainsLiteralSecret(string name, SettingDefinition? definition, string text) =>
        definition is null or { Type: SettingType.Password }
            ? LiteralSecrets.IsCertain(name, text, isPasswordType: definition is not null)
            : LiteralSecrets.IsEmbeddedIn(text);

    /// <summary>
    /// Returns true for Kafka's password settings and, to be safe, for any name that suggests a secret.
    /// </summary>
    public static bool IsSecret(string name) =>
        Array.Exists(SecretWords, word => name.Contains(word, StringComparison.OrdinalIgnoreCase))
        || LiteralSecrets.IsCredentialName(name)
        || KafkaVersions.All.Any(version =>
            SettingTable.Find(SettingScope.Broker, version, name)?.Type == SettingType.Password
        );

    /// <summary>
    /// Formats a value for a message. Numbers and booleans are unquoted, other text is quoted, and secrets are
    /// redacted.
    /// </summary>
    internal static string Print(string name, string text) =>
        IsSecret(name) || LiteralSecrets.IsEmbeddedIn(text) ? Rules.Print.Redacted
        : NeedsNoQuotes(text) ? text
        : Rules.Print.Value(text);

    private static bool NeedsNoQuotes(string text) =>
        text is "true" or "false"
        || (
            text.Length is > 0 and <= 20
            && text.AsSpan(text[0] == '-' ? 1 : 0) is { Length: > 0 } digits
            && !digits.ContainsAnyExceptInRange('0', '9')
        );
}
