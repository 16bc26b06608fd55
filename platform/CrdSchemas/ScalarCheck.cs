using System.Diagnostics;
using System.Text.Json;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.CrdSchemas;

/// <summary>
/// Checks one value that is not an object, map or list. Violations have the root path, and <see cref="SchemaCheck"/>
/// replaces it with the path of the value.
/// </summary>
internal static class ScalarCheck
{
    /// <summary>Returns the first violation, or null if the value is valid.</summary>
    public static Violation? Check(SchemaNode schema, JsonElement json) =>
        schema switch
        {
            SchemaNode.Text text => json.ValueKind == JsonValueKind.String
                ? TextCheck.Check(text, json)
                : WrongType(schema, json),
            SchemaNode.Integer integer => json.ValueKind == JsonValueKind.Number
                ? CheckInteger(integer, json)
                : WrongType(schema, json),
            SchemaNode.Number number => json.ValueKind == JsonValueKind.Number
                ? CheckNumber(number, json)
                : WrongType(schema, json),
            SchemaNode.Boolean => json.ValueKind is JsonValueKind.True or JsonValueKind.False
                ? null
                : WrongType(schema, json),
            SchemaNode.Quantity amount => json.ValueKind == JsonValueKind.String || IsInteger(json)
                ? CheckQuantity(amount, json)
                : WrongType(schema, json),
            SchemaNode.Setting => json.ValueKind
                is JsonValueKind.String
                    or JsonValueKind.Number
                    or JsonValueKind.True
                    or JsonValueKind.False
                ? null
                : WrongType(schema, json),
            SchemaNode.Time => json.ValueKind == JsonValueKind.String && json.TryGetDateTimeOffset(out _)
                ? null
                : WrongType(schema, json),
            _ => throw new UnreachableException(),
        };

    public static Violation WrongType(SchemaNode schema, JsonElement json) =>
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

    /// <summary>
    /// The API server accepts a quantity only as a string or an integer (<c>x-kubernetes-int-or-string</c>).
    /// </summary>
    private static bool IsInteger(JsonElement json) =>
        json.ValueKind == JsonValueKind.Number && json.TryGetInt64(out _);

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
