namespace GitOpsKafka.Core.Objects;

/// <summary>Reads the optional fields of untyped JSON. A value that is not an object has no fields. Pure.</summary>
public static class JsonElementExtensions
{
    /// <summary>Returns the value at the path of property names, or null if any of the properties is missing.</summary>
    public static JsonElement? At(this JsonElement json, params ReadOnlySpan<string> path)
    {
        foreach (var name in path)
        {
            if (json.ValueKind != JsonValueKind.Object || !json.TryGetProperty(name, out json))
                return null;
        }

        return json;
    }

    /// <summary>Returns a field of an object, or null if the field is missing or is not a string.</summary>
    public static string? Text(this JsonElement owner, string name) =>
        owner.At(name) is { ValueKind: JsonValueKind.String } value ? value.GetString() : null;

    /// <summary>Returns the items of an array, or none if the value is missing or is not an array.</summary>
    public static IEnumerable<JsonElement> Items(this JsonElement? array) =>
        array is { ValueKind: JsonValueKind.Array } items ? items.EnumerateArray() : [];
}
