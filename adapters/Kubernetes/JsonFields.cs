using System.Text.Json;

namespace GitOpsKafka.Adapters.Kubernetes;

/// <summary>Reads the optional fields of an untyped Kubernetes object. Pure.</summary>
internal static class JsonFields
{
    /// <summary>Returns a field of an object, or null if the field is missing.</summary>
    public static JsonElement? Child(this JsonElement owner, string name) =>
        owner.ValueKind == JsonValueKind.Object && owner.TryGetProperty(name, out var value) ? value : null;

    /// <summary>Returns a field of an object, or null if the field is missing or is not a string.</summary>
    public static string? Text(this JsonElement owner, string name) =>
        owner.Child(name) is { ValueKind: JsonValueKind.String } value ? value.GetString() : null;

    /// <summary>Returns the items of an array, or none if the array is missing.</summary>
    public static IEnumerable<JsonElement> Items(this JsonElement? array) =>
        array is { ValueKind: JsonValueKind.Array } items ? items.EnumerateArray() : [];
}
