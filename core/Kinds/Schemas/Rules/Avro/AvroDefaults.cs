namespace GitOpsKafka.Core.Kinds.Schemas.Rules.Avro;

/// <summary>
/// Checks a default value against its type. Source: https://avro.apache.org/docs/1.12.0/specification/#schema-record.
/// Not thread-safe.
/// </summary>
internal sealed class AvroDefaults(AvroSchema schema)
{
    /// <summary>Limits the recursion. A deeper value is accepted.</summary>
    private const int MaxDepth = 32;

    /// <summary>Unions of records make the check exponential, so it accepts everything after this many steps.</summary>
    private const int MaxSteps = 100_000;

    private int _steps;

    /// <summary>A type that a referenced schema defines accepts every value.</summary>
    public bool Accepts(AvroType type, JsonElement value, int depth = 0) =>
        depth > MaxDepth
        || ++_steps > MaxSteps
        || schema.Resolve(type) switch
        {
            AvroType.Primitive primitive => IsPrimitive(primitive.Name, value),
            // The Java parser accepts a text that is no symbol of the enum, so registries have such schemas.
            AvroType.Enumeration or AvroType.Fixed => value.ValueKind == JsonValueKind.String,
            // Avro 1.12 accepts any branch, and earlier versions only the first.
            AvroType.Union union => union.Branches.Any(branch => Accepts(branch, value, depth + 1)),
            AvroType.Collection { Name: "array" } array => value.ValueKind == JsonValueKind.Array
                && value.EnumerateArray().All(item => Accepts(array.Items, item, depth + 1)),
            AvroType.Collection map => value.ValueKind == JsonValueKind.Object
                && value.EnumerateObject().All(entry => Accepts(map.Items, entry.Value, depth + 1)),
            AvroType.Record record => value.ValueKind == JsonValueKind.Object
                && record.Fields.All(field =>
                    value.TryGetProperty(field.Name, out var part)
                        ? Accepts(field.Type, part, depth + 1)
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
