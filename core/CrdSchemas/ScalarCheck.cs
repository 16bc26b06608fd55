namespace GitOpsKafka.Core.CrdSchemas;

/// <summary>
/// Checks one value whose content <see cref="SchemaCheck"/> does not visit: a scalar, or a value of the wrong type.
/// Violations have the root path, and the caller replaces it with the path of the value.
/// </summary>
internal static class ScalarCheck
{
    /// <summary>Returns the first violation, or null if the value is valid.</summary>
    public static Violation? Check(SchemaNode schema, JsonElement json) =>
        (schema, json.ValueKind) switch
        {
            (SchemaNode.Text text, JsonValueKind.String) => TextCheck.Check(text, json),
            (SchemaNode.Integer integer, JsonValueKind.Number) => CheckInteger(integer, json),
            (SchemaNode.Number number, JsonValueKind.Number) => CheckNumber(number, json),
            (SchemaNode.Quantity amount, JsonValueKind.String) => CheckQuantity(amount, json),

            // The API server accepts a quantity only as a string or an integer (x-kubernetes-int-or-string).
            (SchemaNode.Quantity amount, JsonValueKind.Number) when json.TryGetInt64(out _) => CheckQuantity(
                amount,
                json
            ),
            (SchemaNode.Boolean or SchemaNode.Setting, JsonValueKind.True or JsonValueKind.False) => null,
            (SchemaNode.Setting, JsonValueKind.String or JsonValueKind.Number) => null,
            (SchemaNode.Time, JsonValueKind.String) when json.TryGetDateTimeOffset(out _) => null,
            _ => WrongType(schema, json),
        };

    private static Violation WrongType(SchemaNode schema, JsonElement json) =>
        CreateViolation(
            SchemaRules.WrongType,
            MayBeSecret(schema, json) ? Print.Redacted : SchemaMessages.Found(json),
            $"must be {SchemaMessages.Expected(schema)}{Remedy(schema, json)}"
        );

    public static Violation CreateViolation(
        string rule,
        string found,
        string detail,
        FieldErrorType type = FieldErrorType.Invalid
    ) => new(rule, Severity.Deny, FieldPath.Root, type, found, detail);

    /// <summary>
    /// Returns true for a literal in place of a Secret reference, and for settings that were pasted as text in place
    /// of an object or list, such as a properties file or <c>DB_PASSWORD=…</c>.
    /// </summary>
    private static bool MayBeSecret(SchemaNode schema, JsonElement json)
    {
        if (schema is SchemaNode.Object fields && fields.Find("secretKeyRef") is not null)
            return json.ValueKind is JsonValueKind.String or JsonValueKind.Number;
        return schema is SchemaNode.Object or SchemaNode.Map or SchemaNode.List or SchemaNode.FreeForm
            && json.ValueKind == JsonValueKind.String
            && json.GetString().AsSpan().ContainsAny('=', ':');
    }

    private static string Remedy(SchemaNode schema, JsonElement json) =>
        (schema, json.ValueKind) switch
        {
            (_, JsonValueKind.Null) => "; set a value or remove the field",
            (
                SchemaNode.Text { Allowed.IsEmpty: true },
                JsonValueKind.Number
                    or JsonValueKind.True
                    or JsonValueKind.False
            ) => $"; quote it: \"{json.GetRawText()}\"",
            (SchemaNode.Setting, JsonValueKind.Array) => SchemaMessages.ListRemedy,
            (SchemaNode.Quantity, JsonValueKind.Number) => $"; quote it: \"{json.GetRawText()}\"",
            (SchemaNode.Integer, JsonValueKind.String) when long.TryParse(json.GetString(), out _) =>
                "; remove the quotes",
            (SchemaNode.Boolean, JsonValueKind.String) when bool.TryParse(json.GetString(), out _) =>
                "; remove the quotes",
            _ => "",
        };

    private static Violation? CheckInteger(SchemaNode.Integer schema, JsonElement json) =>
        json.TryGetInt64(out var value)
            ? CheckRange(schema.Bits == 32 ? Within32Bits(schema.Range) : schema.Range, value, json)
            : WrongType(schema, json);

    private static Bounds Within32Bits(Bounds range) => new(range.Min ?? int.MinValue, range.Max ?? int.MaxValue);

    private static Violation? CheckNumber(SchemaNode.Number schema, JsonElement json) =>
        json.TryGetDecimal(out var value) ? CheckRange(schema.Range, value, json) : WrongType(schema, json);

    private static Violation? CheckRange(Bounds range, decimal value, JsonElement json) =>
        value < range.Min
            ? CreateViolation(SchemaRules.OutOfRange, SchemaMessages.Found(json), $"must be at least {range.Min}")
        : value > range.Max
            ? CreateViolation(SchemaRules.OutOfRange, SchemaMessages.Found(json), $"must be at most {range.Max}")
        : null;

    private static Violation? CheckQuantity(SchemaNode.Quantity schema, JsonElement json)
    {
        var text = json.ToString();
        return text.Length > schema.MaxLength
                ? CreateViolation(
                    SchemaRules.Length,
                    SchemaMessages.Found(json),
                    $"must have at most {schema.MaxLength} characters",
                    FieldErrorType.TooLong
                )
            : Quantity.TryParse(text, out _) ? null
            : CreateViolation(
                SchemaRules.Quantity,
                SchemaMessages.Found(json),
                $"must be {SchemaMessages.Expected(schema)}"
            );
    }
}
