using System.Text.RegularExpressions;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Cli.Import;

/// <summary>
/// Selects the settings whose values an import does not write. It selects more than the validation rules reject, because
/// an omitted value is listed in the report, whereas a committed secret must be rotated. Pure.
/// </summary>
internal static partial class SuspectedSecrets
{
    public static bool Contain(string key, string value) =>
        LiteralSecrets.IsLikely(key, value)
        || (SuspiciousKey().IsMatch(key) && LiteralSecrets.HasLiteralPart(value))
        || MaskedValues.IsMask(key, value)
        || SuspiciousValue().IsMatch(value);

    [GeneratedRegex(
        "pass(word|wd|phrase)|[._]pass$|pwd|secret|token|credential|jaas|license|authoriz|webhook|keyfile|user.?info"
            + "|(api|access|account|auth|client|encryption|private|routing|sas|service|shared|signing|ssl).?key"
            + "|connection.?string|(^|[._])headers$",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture
    )]
    private static partial Regex SuspiciousKey();

    /// <summary>Matches a URL with a user or a signature, and a JSON Web Token.</summary>
    [GeneratedRegex(
        @"://[^/@\s$]+@|[?&;](sig|signature|token|key)=[^$]|\beyJ[\w-]{8,}\.eyJ",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture
    )]
    private static partial Regex SuspiciousValue();
}
