using System.Globalization;
using System.Text.Json;

namespace GitOpsKafka.Platform.Kinds.Schemas.Rules.Avro;

/// <summary>
/// Checks a default value against its type. Source: https://avro.apache.org/docs/1.12.0/specification/#schema-record.
/// Pure.
/// </summary>
internal static class AvroDefaults
{
    /// <summary>A union of records can make the check exponential, so deeper values are accepted.</summary>
    private const int MaxDepth = 6;

    /// <summary>A type that a referenced schema defines accepts every value.</summary>
    public static bool Accepts(this AvroSchema schema, AvroType type, JsonElement value, int depth = 0) =>
        depth > MaxDepth
        || schema.Resolve(type) switch
        {
            AvroType.Primitive primitive => IsPrimitive(primitive.Name, value),
            AvroType.Enumeration or AvroType.Fixed => value.ValueKind == JsonValueKind.String,
            // Avro 1.12 accepts any branch, and earlier versions only the first.
            AvroType.Union union => union.Branches.Any(branch => schema.Accepts(branch, value, depth + 1)),
            AvroType.Collection { Name: "array" } array => value.ValueKind == JsonValueKind.Array
                && value.EnumerateArray().All(item => schema.Accepts(array.Items, item, depth + 1)),
            AvroType.Collection map => value.ValueKind == JsonValueKind.Object
                && value.EnumerateObject().All(entry => schema.Accepts(map.Items, entry.Value, depth + 1)),
            AvroType.Record record => value.ValueKind == JsonValueKind.Object
                && record.Fields.All(field =>
                    value.TryGetProperty(field.Name, out var part)
                        ? schema.Accepts(field.Type, part, depth + 1)
                        : field.HasDefault
                ),
            _ => true,
        };

    private static bool IsPrimitive(string name, JsonElement value) =>
        (name, value.ValueKind) switch
        {
            ("null", JsonValueKind.Null) => true,
            ("boolean", JsonValueKind.True or JsonValueKind.False) => true,
            ("int", JsonValueKind.Number) => value.TryGetInt32(out _),
            ("long", JsonValueKind.Number) => value.TryGetInt64(out _),
            ("float" or "double", JsonValueKind.Number) => true,
            // The Java parser converts a text such as NaN, which JSON cannot express as a number.
            ("float" or "double", JsonValueKind.String) => double.TryParse(
                value.GetString(),
                CultureInfo.InvariantCulture,
                out _
            ),
            ("bytes" or "string", JsonValueKind.String) => true,
            _ => false,
        };
}
