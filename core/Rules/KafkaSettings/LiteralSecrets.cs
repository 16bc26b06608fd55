using System.Text.RegularExpressions;

namespace GitOpsKafka.Core.Rules.KafkaSettings;

/// <summary>
/// Finds secrets that are written out in a configuration value instead of being referenced as
/// <c>${provider:path:key}</c> (KIP-421). Each part of a value is checked separately, so a reference in one part
/// does not excuse a literal in another. Pure and thread-safe.
/// </summary>
internal static partial class LiteralSecrets
{
    /// <summary>
    /// Replaces each reference while a value is searched. It cannot occur otherwise, because the rules reject control
    /// characters.
    /// </summary>
    private const char Placeholder = '\u0001';

    /// <summary>Endings of names, without separators, whose value is certainly a secret.</summary>
    private static readonly string[] SecretEndings =
    [
        "password",
        "passwd",
        "passphrase",
        "secret",
        "secretkey",
        "secretaccesskey",
        "privatekey",
        "keystorekey",
        "sessiontoken",
    ];

    /// <summary>Endings of names whose value is usually a secret, but may be a path or an identifier.</summary>
    private static readonly string[] LikelyEndings = ["token", "apikey", "accountkey", "credentialsjson", "pwd"];

    /// <summary>Returns true if the value certainly contains a literal secret.</summary>
    /// <param name="isPasswordType">Whether Kafka declares the setting as a password.</param>
    public static bool IsCertain(string name, string value, bool isPasswordType = false)
    {
        var masked = Mask(value);
        if (EndsWithAny(name, ["jaasconfig"]))
            return JaasHasSecret(masked);
        if (isPasswordType || EndsWithAny(name, SecretEndings))
            return IsLiteral(masked);
        return HasEmbeddedSecret(masked);
    }

    /// <summary>Returns true if the value contains a literal secret, or its name suggests that it does.</summary>
    public static bool IsLikely(string name, string value)
    {
        if (IsCertain(name, value))
            return true;
        var masked = Mask(value);
        if (EndsWithAny(name, ["userinfo"]))
            return IsLiteral(masked[(masked.IndexOf(':', StringComparison.Ordinal) + 1)..]);

        // Text beside a reference is usually a scheme here, as in "Bearer ${secrets:api:token}".
        return EndsWithAny(name, LikelyEndings) && IsLiteral(masked) && !masked.Contains(Placeholder);
    }

    /// <summary>Returns true for a system property with a secret, such as <c>-Ddb.password=VALUE</c>.</summary>
    public static bool IsInJvmOption(string option) =>
        option.StartsWith("-D", StringComparison.Ordinal)
        && option[2..].Split('=', 2) is [var name, var value]
        && IsCertain(name, value);

    /// <summary>Returns true if the name says that the value is, or contains, a credential.</summary>
    public static bool IsCredentialName(string name) =>
        EndsWithAny(name, [.. SecretEndings, .. LikelyEndings, "jaasconfig", "userinfo"]);

    /// <summary>Returns true if the text has a secret inside a URL, connection string, header, JSON or PEM.</summary>
    public static bool IsEmbeddedIn(string text) => HasEmbeddedSecret(Mask(text));

    /// <summary>Returns true if the text is more than references or a boolean.</summary>
    public static bool HasLiteralPart(string text) => IsLiteral(Mask(text));

    private static string Mask(string value) => Reference().Replace(value, Placeholder.ToString());

    private static bool HasEmbeddedSecret(string masked) =>
        PrivateKey().IsMatch(masked)
        || HasLiteral(UrlPassword(), masked)
        || HasLiteral(OraclePassword(), masked)
        || HasAssignedSecret(masked)
        || HasLiteral(JsonSecret(), masked)
        || HasLiteral(AuthorizationHeader(), masked)
        || (masked.Contains("LoginModule", StringComparison.Ordinal) && JaasOptionsHaveSecret(masked));

    /// <summary>
    /// Finds a secret in the form <c>name=value</c>. These patterns start with no fixed text, so the regex engine would
    /// try them at every position of every value.
    /// </summary>
    private static bool HasAssignedSecret(string masked) =>
        masked.Contains('=')
        && (HasLiteral(ConnectionStringSecret(), masked) || HasLiteral(SpaceSeparatedPassword(), masked));

    /// <summary>A value that is not a JAAS entry at all may be the bare password.</summary>
    private static bool JaasHasSecret(string masked) =>
        JaasOptionsHaveSecret(masked)
        || (IsLiteral(masked) && !masked.Contains(Placeholder) && !JaasFlag().IsMatch(masked));

    private static bool JaasOptionsHaveSecret(string masked) =>
        JaasOption()
            .Matches(masked)
            .Any(option => IsSecretOption(option.Groups["name"].Value) && IsLiteral(option.Groups["secret"].Value));

    /// <summary>PlainLoginModule lists the passwords that a broker accepts as <c>user_NAME</c>.</summary>
    private static bool IsSecretOption(string name) =>
        name.StartsWith("user_", StringComparison.Ordinal) || EndsWithAny(name, [.. SecretEndings, .. LikelyEndings]);

    private static bool HasLiteral(Regex pattern, string masked) =>
        pattern.Matches(masked).Any(match => IsLiteral(match.Groups["secret"].Value));

    /// <summary>A switch such as <c>use.password=true</c> is not a secret.</summary>
    private static bool IsLiteral(string masked) =>
        masked.Any(character => character != Placeholder && !char.IsWhiteSpace(character))
        && !bool.TryParse(masked, out _);

    /// <summary>Plugins write the same name as <c>secret.key</c>, <c>secret_key</c> or <c>secretKey</c>.</summary>
    private static bool EndsWithAny(string name, string[] endings)
    {
        var letters = new string(Array.FindAll(name.ToCharArray(), char.IsLetterOrDigit));
        return Array.Exists(endings, ending => letters.EndsWith(ending, StringComparison.OrdinalIgnoreCase));
    }

    [GeneratedRegex(@"\$\{[^{}]*\}")]
    private static partial Regex Reference();

    [GeneratedRegex(@"-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----(\s|\\n)*[A-Za-z0-9+/]", RegexOptions.ExplicitCapture)]
    private static partial Regex PrivateKey();

    /// <summary>A port may follow the colon instead: <c>sqlserver://host:1433;user=shop@host</c>.</summary>
    [GeneratedRegex(@"://[^/@:]*:(?![0-9\u0001]+[;?])(?<secret>[^/@]+)@", RegexOptions.ExplicitCapture)]
    private static partial Regex UrlPassword();

    [GeneratedRegex(@"jdbc:oracle:[a-z0-9]+:[^/@:]+/(?<secret>[^@]{1,256})@", RegexOptions.ExplicitCapture)]
    private static partial Regex OraclePassword();

    /// <summary>A query parameter, or a property of a JDBC, Db2, ODBC or Azure connection string.</summary>
    [GeneratedRegex(
        @"(^|[?&;]\s{0,4}|/\w{1,128}:)[a-z0-9._-]{0,40}"
            + "(password|passwd|pwd|secret|accountkey|sharedaccesskey|access_token|api_?key)"
            + @"=[""'{]?(?<secret>[^&;""'}]*)",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture
    )]
    private static partial Regex ConnectionStringSecret();

    /// <summary>A Java system property after other options, or a keyword of a libpq connection string.</summary>
    [GeneratedRegex(
        @"(\s-D[\w.-]{0,80}[Pp]|\b(host|port|user|dbname)=\S{1,256} p)assword=[""']?(?<secret>[^\s""']*)",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex SpaceSeparatedPassword();

    [GeneratedRegex(
        @"""[a-z0-9._-]{0,40}(password|secret|private_key)""\s*:\s*""(?<secret>[^""]*)""",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture
    )]
    private static partial Regex JsonSecret();

    [GeneratedRegex(
        @"authorization[""':= ]{1,6}(basic|bearer) (?<secret>[^\s,|""']+)",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture
    )]
    private static partial Regex AuthorizationHeader();

    /// <summary>Kafka reads JAAS entries with Java's StreamTokenizer, which accepts both kinds of quotes.</summary>
    [GeneratedRegex(
        @"(?<![\w.$-])(?<name>[\w.$-]+)[""']?\s*=\s*"
            + @"(""(?<secret>(\\.|[^""\\])*)|'(?<secret>(\\.|[^'\\])*)|(?<secret>[^\s;]*))",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex JaasOption();

    [GeneratedRegex(
        @"\s(required|requisite|sufficient|optional)\b",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture
    )]
    private static partial Regex JaasFlag();
}
