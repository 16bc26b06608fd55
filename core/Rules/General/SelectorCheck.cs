using System.Text.RegularExpressions;

namespace GitOpsKafka.Core.Rules.General;

/// <summary>
/// Validates a label selector as the API server does. The API server would report the error only when the object that
/// contains the selector is created. Source: ValidateLabelSelector of k8s.io/apimachinery/pkg/apis/meta/v1/validation.
/// </summary>
internal static partial class SelectorCheck
{
    public const string KeyHint = "must be a label key such as app or example.com/app";

    public const string ValueHint =
        "must be a label value: up to 63 letters, digits, '-', '_' and '.', with a letter or digit at both ends";

    /// <summary>
    /// Matches a label key. The pattern is anchored only at the start, so callers append their own end anchor.
    /// </summary>
    public const string KeyPattern =
        @"^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?";

    /// <summary>Matches a label value. Like <see cref="KeyPattern"/>, it has no end anchor.</summary>
    public const string ValuePattern = "^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?";

    /// <summary>Returns whether the text is a valid label key.</summary>
    public static bool IsValidKey(string? key) => LabelKey().IsMatch(key ?? "");

    public static bool IsValidValue(string? value) => LabelValue().IsMatch(value ?? "");

    /// <param name="path">The path of the map.</param>
    public static IEnumerable<Finding> CheckLabels(IReadOnlyDictionary<string, string>? labels, FieldPath path) =>
        labels?.SelectMany(label => Check(label.Key, label.Value, path)) ?? [];

    /// <param name="path">The path of the selector.</param>
    public static IEnumerable<Finding> Check(LabelSelector? selector, FieldPath path) =>
        selector is null
            ? []
            :
            [
                .. CheckLabels(selector.MatchLabels, path.Field("matchLabels")),
                .. Finding.InEach(path.Field("matchExpressions"), selector.MatchExpressions, Check),
            ];

    private static IEnumerable<Finding> Check(string key, string? value, FieldPath path)
    {
        if (!IsValidKey(key))
            yield return Finding.Invalid(path, Print.Value(key), KeyHint);
        else if (!IsValidValue(value))
            yield return Finding.Invalid(path.Key(key), Print.Value(value!), ValueHint);
    }

    private static IEnumerable<Finding> Check(FieldPath path, LabelRequirement requirement)
    {
        var values = requirement.Values ?? [];
        if (!IsValidKey(requirement.Key))
            yield return Finding.Invalid(path.Field("key"), Print.Value(requirement.Key ?? ""), KeyHint);
        if (requirement.Operator is "In" or "NotIn" && values.Count == 0)
            yield return Finding.Required(
                path.Field("values"),
                $"operator {requirement.Operator} requires at least one value"
            );
        if (requirement.Operator is "Exists" or "DoesNotExist" && values.Count > 0)
            yield return Finding.Forbidden(
                path.Field("values"),
                $"operator {requirement.Operator} checks only the key; remove the values"
            );
        foreach (var (index, value) in values.Index().Where(entry => !IsValidValue(entry.Item)))
            yield return Finding.Invalid(path.Field("values").Index(index), Print.Value(value), ValueHint);
    }

    [GeneratedRegex(KeyPattern + @"\z", RegexOptions.ExplicitCapture)]
    private static partial Regex LabelKey();

    [GeneratedRegex(ValuePattern + @"\z", RegexOptions.ExplicitCapture)]
    private static partial Regex LabelValue();
}
