using System.Text.RegularExpressions;

namespace GitOpsKafka.Tests.Support.Generated.Model.Fields;

/// <summary>Derives the values of a scalar from its schema, with the most plausible ones first.</summary>
internal static partial class ScalarValues
{
    private static readonly ConcurrentDictionary<string, Regex> Patterns = [];

    /// <param name="description">The description of the field, which may give examples.</param>
    /// <param name="start">The current value or the default, from which other amounts are derived.</param>
    public static IEnumerable<JsonNode> Of(JsonNode schema, string description, JsonNode? start)
    {
        if (schema["enum"] is JsonArray choices)
            return choices.OfType<JsonNode>();
        return (string?)schema["type"] switch
        {
            "boolean" => [true, false],
            "integer" or "number" => Numbers(schema, start),
            _ => Strings(schema, description, start).Select(text => (JsonNode)text),
        };
    }

    /// <summary>Returns whether a value has the type, the length, the pattern and the range of a schema.</summary>
    public static bool Fits(JsonNode schema, JsonNode value)
    {
        var type = (string?)schema["type"];
        switch (value.GetValueKind())
        {
            case JsonValueKind.String:
                var text = (string)value!;
                return type is null or "string"
                    && IsWithin(text.Length, schema["minLength"], schema["maxLength"])
                    && Patterns.GetOrAdd((string?)schema["pattern"] ?? "", pattern => new Regex(pattern)).IsMatch(text)
                    && (schema["enum"] is null || schema["enum"].Strings().Contains(text));
            case JsonValueKind.Number:
                return type is null or "integer" or "number"
                    && IsWithin(NumberOf(value)!.Value, schema["minimum"], schema["maximum"]);
            case JsonValueKind.Array:
                return type == "array" && value.AsArray().All(item => Fits(schema["items"]!, item!));
            case JsonValueKind.Object:
                return type == "object";
            default:
                return type is null or "boolean";
        }
    }

    private static IEnumerable<JsonNode> Numbers(JsonNode schema, JsonNode? start)
    {
        var from = NumberOf(start) ?? Math.Max(NumberOf(schema["minimum"]) ?? 1, 1);
        return [from + 1, from + 2, from, from - 1, from * 10];
    }

    private static IEnumerable<string> Strings(JsonNode schema, string description, JsonNode? start)
    {
        if ((string?)schema["format"] == "date-time")
            return ["2026-01-01T00:00:00Z", "2026-01-02T00:00:00Z"];

        var examples = Example().Matches(description).Select(match => match.Groups["value"].Value).ToList();
        var multiples = examples.Prepend(start?.ToString() ?? "").Select(text => Amount().Match(text));
        var samples = schema["pattern"] is { } pattern
            ? Enumerable.Range(0, 4).Select(variant => PatternSampler.Sample((string)pattern!, variant))
            : [];
        var length = (int?)schema["minLength"] ?? 0;
        string[] words = ["first", "second", "1h", "2h"];
        return examples
            .Concat(multiples.Where(amount => amount.Success).SelectMany(Multiply))
            .Concat(words.Select(word => word.PadRight(length, 'x')))
            .Concat(samples);
    }

    private static IEnumerable<string> Multiply(Match amount) =>
        Enumerable
            .Range(2, 2)
            .Select(factor => $"{factor * long.Parse(amount.Groups["number"].Value)}{amount.Groups["unit"].Value}");

    private static bool IsWithin(decimal number, JsonNode? minimum, JsonNode? maximum) =>
        number >= (NumberOf(minimum) ?? number) && number <= (NumberOf(maximum) ?? number);

    private static decimal? NumberOf(JsonNode? value) => value is null ? null : decimal.Parse(value.ToJsonString());

    [GeneratedRegex(@"(?:such as|for example) `?(?<value>[^ `]+?)`?[.,]?(?: |$)")]
    private static partial Regex Example();

    /// <summary>Matches a duration or a quantity.</summary>
    [GeneratedRegex("^(?<number>[0-9]{1,9})(?<unit>[A-Za-z]{1,2})$")]
    private static partial Regex Amount();
}
