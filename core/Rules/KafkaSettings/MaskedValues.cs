using System.Text.RegularExpressions;

namespace GitOpsKafka.Core.Rules.KafkaSettings;

/// <summary>
/// Recognizes the placeholder that a proxy or a REST extension of Kafka Connect returns instead of a password. Apache
/// Kafka itself returns every value. Pure.
/// </summary>
public static partial class MaskedValues
{
    /// <summary>The replacement of the transform MaskField looks like a mask, but it is the real value.</summary>
    public static bool IsMask(string key, string value) =>
        !key.EndsWith(".replacement", StringComparison.Ordinal) && Mask().IsMatch(value);

    [GeneratedRegex(
        @"^([*•●∙·]{3,}|[x#]{6,}|redacted|[\[<(*]+ ?(hidden|masked|redacted|sensitive)( value)? ?[\]>)*]+)\z",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture
    )]
    private static partial Regex Mask();
}
