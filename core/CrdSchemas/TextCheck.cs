namespace GitOpsKafka.Core.CrdSchemas;

/// <summary>Checks one string for <see cref="ScalarCheck"/>.</summary>
internal static class TextCheck
{
    /// <summary>Returns the first violation, or null if the string is valid.</summary>
    public static Violation? Check(SchemaNode.Text schema, JsonElement json)
    {
        var text = json.GetString()!;
        return text switch
        {
            _ when !schema.Allowed.IsEmpty && !schema.Allowed.Contains(text) => NotAllowed(schema, text),
            _ when schema.Length.Max is { } max && CountCodePoints(text) > max => ScalarCheck.CreateViolation(
                SchemaRules.Length,
                SchemaMessages.Quote(text),
                $"must have at most {schema.Length.Max} characters",
                FieldErrorType.TooLong
            ),
            _ when schema.Length.Min is { } min && CountCodePoints(text) < min => ScalarCheck.CreateViolation(
                SchemaRules.Length,
                SchemaMessages.Quote(text),
                schema.Length.Min == 1 ? "must not be empty" : $"must have at least {schema.Length.Min} characters"
            ),
            _ when schema.Pattern is { } pattern && !pattern.IsMatch(text) => ScalarCheck.CreateViolation(
                SchemaRules.Pattern,
                SchemaMessages.Quote(text),
                pattern.Hint
            ),
            _ => null,
        };
    }

    private static Violation NotAllowed(SchemaNode.Text schema, string text)
    {
        var suggestion =
            schema.Allowed.Length > 1 && WordSuggestion.FindClosest(text, schema.Allowed) is { } nearest
                ? $"; did you mean \"{nearest}\"?"
                : "";
        return ScalarCheck.CreateViolation(
            SchemaRules.NotAllowed,
            SchemaMessages.Quote(text),
            $"must be {SchemaMessages.OneOf(schema.Allowed)}{suggestion}",
            FieldErrorType.NotSupported
        );
    }

    /// <summary>Returns the length in code points, which is how the API server counts.</summary>
    private static int CountCodePoints(string text) => text.Length - text.Count(char.IsLowSurrogate);
}
