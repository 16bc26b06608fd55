using System.Text.RegularExpressions;

namespace GitOpsKafka.Core.Kinds.Karapace.Rules;

/// <summary>
/// The values that a Karapace configuration key accepts from an environment variable, which pydantic parses.
/// Immutable. Source: https://docs.pydantic.dev/latest/concepts/conversion_table/.
/// </summary>
/// <param name="Expected">Completes the sentence "must be …".</param>
internal sealed partial record KarapaceValueType(string Expected, Func<string, bool> Accepts)
{
    public static KarapaceValueType Text { get; } = new("a string", _ => true);

    public static KarapaceValueType Integer { get; } = new("an integer", text => IntegerSyntax().IsMatch(text));

    public static KarapaceValueType Boolean { get; } =
        AnyCaseOf("true", "false", "1", "0", "yes", "no", "on", "off", "t", "f", "y", "n") with
        {
            Expected = "true or false",
        };

    public static KarapaceValueType True { get; } = AnyCaseOf("true", "1", "yes", "on", "t", "y");

    public static KarapaceValueType JsonObject { get; } =
        new("a JSON object in a string", text => IsJson(text, JsonValueKind.Object));

    public static KarapaceValueType JsonList { get; } =
        new("a JSON list in a string", text => IsJson(text, JsonValueKind.Array));

    public static KarapaceValueType Range(long min, long max) =>
        new($"an integer from {min} to {max}", text =>
            ParseNumber(text) is { } number && number >= min && number <= max
        );

    public static KarapaceValueType OneOf(params string[] values) =>
        new($"one of {string.Join(", ", values)}", text => values.Contains(text, StringComparer.Ordinal));

    public static KarapaceValueType AnyCaseOf(params string[] values) =>
        new($"one of {string.Join(", ", values)}", text => values.Contains(text, StringComparer.OrdinalIgnoreCase));

    private static decimal? ParseNumber(string text)
    {
        var digits = text.Replace("_", "", StringComparison.Ordinal);
        return IntegerSyntax().IsMatch(text) && decimal.TryParse(digits, CultureInfo.InvariantCulture, out var number)
            ? number
            : null;
    }

    private static bool IsJson(string text, JsonValueKind kind)
    {
        try
        {
            return JsonElement.Parse(text).ValueKind == kind;
        }
        catch (JsonException)
        {
            return false;
        }
    }

    [GeneratedRegex(@"^\s*[-+]?[0-9]+(_[0-9]+)*(\.0+)?\s*\z", RegexOptions.ExplicitCapture)]
    private static partial Regex IntegerSyntax();
}
