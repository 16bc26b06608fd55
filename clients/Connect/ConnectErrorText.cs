using System.Text.RegularExpressions;

namespace GitOpsKafka.Clients.Connect;

/// <summary>
/// Makes the error text of Kafka Connect safe for statuses, events, logs and plans. All such text must pass through
/// this class. Connect quotes values with their config provider references resolved, and GitOpsKafka cannot search
/// for values that it does not know. For a configuration with references, the result is therefore assembled from
/// parts that are known to be public. Pure.
/// </summary>
internal static partial class ConnectErrorText
{
    private const string Redacted = "<redacted>";

    private const string Withheld =
        "details are omitted because they may quote a secret; "
        + "see the Connect worker's log, or the status and validate endpoints of its REST API";

    private const int MaxMessageLength = 500;

    /// <summary>
    /// The number of characters that are scanned for passwords. The Connect workers can return text of any length, and
    /// the scan time grows quadratically with it.
    /// </summary>
    private const int MaxScannedLength = 4096;

    private const int MaxFindings = 8;

    /// <summary>
    /// The phrases that are repeated if the text contains them. Source: ConfigDef, AbstractHerder, Plugins and the
    /// config providers of Apache Kafka, and the messages of Java's network and file classes.
    /// </summary>
    private static readonly string[] KnownPhrases =
    [
        "Failed to find any class that implements Connector",
        "could not be found",
        "Not a number",
        "Expected value to be either true or false",
        "Invalid regex",
        "Must configure one of topics or topics.regex",
        "Could not read properties from file",
        "Tolerance exceeded in error handler",
        "Cannot complete request",
        "Request timed out",
        "already exists",
        "Unknown connector",
        "Authentication failed",
        "Not authorized",
        "Access denied",
        "Permission denied",
        "Connection refused",
        "No suitable driver",
    ];

    /// <summary>Returns whether Connect resolves a reference in any value of the configuration.</summary>
    public static bool HasReferences(IReadOnlyDictionary<string, string> config) => config.Values.Any(HasReference);

    /// <summary>Returns a safe version of an error message or of a validation error.</summary>
    /// <param name="config">The configuration that the message is about, with its references.</param>
    public static string OfMessage(string message, IReadOnlyDictionary<string, string> config) =>
        HasReferences(config) ? Withhold(message, config) : RedactAndTruncate(message);

    /// <summary>
    /// Returns the first line of a stack trace and its root cause. The first line alone is not useful, because tasks
    /// wrap every failure in the same generic exception.
    /// </summary>
    /// <param name="config">The current configuration of the connector.</param>
    /// <param name="mayBeOutdated">Whether the failure may be from an earlier configuration with references.</param>
    public static string OfTrace(string trace, IReadOnlyDictionary<string, string> config, bool mayBeOutdated)
    {
        var lines = trace.Split('\n');
        var cause = Array.FindLast(lines, line => line.StartsWith("Caused by: ", StringComparison.Ordinal));
        string[] summary = cause is null ? [lines[0].Trim()] : [lines[0].Trim(), cause.Trim()];
        if (!mayBeOutdated && !HasReferences(config))
            return string.Join(' ', summary.Select(RedactAndTruncate));

        var classes = summary
            .Select(line => ExceptionClass().Match(Scanned(line)))
            .Where(match => match.Success)
            .Select(match => match.Value);
        var details = Withhold(string.Join('\n', summary.Select(Scanned)), config);
        return $"{string.Join(' ', classes)} {details}".TrimStart();
    }

    /// <summary>Describes a text without repeating any part of it that a configured value could have become.</summary>
    /// <param name="config">The settings that the result may name. It is empty if they are unknown.</param>
    public static string Withhold(string text, IReadOnlyDictionary<string, string> config)
    {
        var findings = Scanned(text)
            .Split('\n')
            .Select(line => DescribeLine(line, config))
            .Where(finding => finding.Length > 0)
            .Distinct(StringComparer.Ordinal)
            .Take(MaxFindings);

        // Connect leaves a reference unchanged if the provider has no value for it.
        var unresolved = config
            .Values.SelectMany(value => Reference().Matches(value).Select(match => match.Value))
            .Distinct(StringComparer.Ordinal)
            .Where(reference => text.Contains(reference, StringComparison.Ordinal))
            .Select(reference => $"unresolved reference {reference}");
        return $"{string.Join("; ", findings.Concat(unresolved))} ({Withheld})".TrimStart();
    }

    private static string DescribeLine(string line, IReadOnlyDictionary<string, string> config)
    {
        var phrases = KnownPhrases.Where(phrase => line.Contains(phrase, StringComparison.OrdinalIgnoreCase));
        string?[] parts = [NameInvalidSetting(line, config) ?? NameMissingSetting(line, config), .. phrases];
        return string.Join(": ", parts.OfType<string>());
    }

    /// <summary>A transform or a Kafka client reports its setting without the connector's prefix.</summary>
    private static string? NameInvalidSetting(string line, IReadOnlyDictionary<string, string> config)
    {
        if (InvalidSetting().Match(line) is not { Success: true } match)
            return null;

        var reported = match.Groups["key"].Value;
        var keys = config
            .Keys.Where(key => key == reported || key.EndsWith($".{reported}", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal)
            .ToList();
        return keys.Count == 0 ? "a setting has an invalid value" : $"invalid value of {string.Join(" or ", keys)}";
    }

    /// <summary>
    /// The name of a missing setting comes from the plugin, except for its alias, as in <c>transforms.ALIAS.type</c>.
    /// That alias is the value of another setting, which can be a reference.
    /// </summary>
    private static string? NameMissingSetting(string line, IReadOnlyDictionary<string, string> config)
    {
        if (MissingSetting().Match(line) is not { Success: true } match)
            return null;

        var key = match.Groups["key"].Value;
        var mayHaveResolvedAlias =
            config.Count == 0
            || config
                .Where(setting => HasReference(setting.Value))
                .Select(setting => setting.Key == "topic.creation.groups" ? "topic.creation" : setting.Key)
                .Any(prefix => key.StartsWith($"{prefix}.", StringComparison.Ordinal));
        return mayHaveResolvedAlias ? "a required setting is missing" : $"the required setting {key} is missing";
    }

    /// <summary>A reference names its provider before a colon, unlike a variable such as <c>${topic}</c>.</summary>
    private static bool HasReference(string value) =>
        value.Split('}').SkipLast(1).Any(part => part.Split("${", 2) is [_, var inside] && inside.Contains(':'));

    private static string Scanned(string text) => text.Length <= MaxScannedLength ? text : text[..MaxScannedLength];

    /// <summary>Redacts the literal passwords that can be recognized, and limits the length.</summary>
    private static string RedactAndTruncate(string text)
    {
        // The cut may split a password in a URL. The appended "@" makes the pattern match the part before the cut.
        var redacted = Password().Replace(text.Length <= MaxScannedLength ? text : $"{Scanned(text)}@", Redacted);
        return Print.Truncate(redacted, MaxMessageLength);
    }

    [GeneratedRegex(@"(?<=://[^/@:\s]*:)\S+(?=@)|(?<=password=)[^&;\s]+", RegexOptions.IgnoreCase)]
    private static partial Regex Password();

    /// <summary>Matches the start of a line of a stack trace, which precedes the message of the exception.</summary>
    [GeneratedRegex(@"^(Caused by: )?(\w+\.)+[\w$]*(Exception|Error)(:|$)", RegexOptions.ExplicitCapture)]
    private static partial Regex ExceptionClass();

    [GeneratedRegex(@"\$\{[^${}\s]+:[^${}\s]+\}")]
    private static partial Regex Reference();

    [GeneratedRegex(@" for configuration (?<key>[\w.-]+)", RegexOptions.ExplicitCapture)]
    private static partial Regex InvalidSetting();

    [GeneratedRegex(
        @"Missing required configuration ""(?<key>[^""]{1,200})"" which has no default value",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex MissingSetting();
}
