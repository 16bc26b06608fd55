using System.Runtime.InteropServices;

namespace GitOpsKafka.Core.Planning.Diffing;

/// <summary>
/// Reads JSON without allocating. A field that is null or missing is returned as an undefined element. Thread-safe.
/// </summary>
internal static class JsonFields
{
    public static ReadOnlySpan<byte> Name(JsonProperty field)
    {
        var raw = JsonMarshal.GetRawUtf8PropertyName(field);
        return raw.Contains((byte)'\\') ? Encoding.UTF8.GetBytes(field.Name) : raw;
    }

    /// <summary>Returns whether the name of a field is one of some ASCII names.</summary>
    public static bool IsAnyOf(ReadOnlySpan<byte> field, ImmutableArray<string> names)
    {
        foreach (var name in names)
        {
            if (Ascii.Equals(field, name))
                return true;
        }

        return false;
    }

    public static JsonElement Find(JsonElement parent, ReadOnlySpan<byte> name) =>
        parent.ValueKind == JsonValueKind.Object
        && parent.TryGetProperty(name, out var value)
        && value.ValueKind != JsonValueKind.Null
            ? value
            : default;

    /// <summary>Returns the list entry with the same keys, or an undefined element if there is none.</summary>
    public static JsonElement FindEntry(JsonElement list, JsonElement sample, ImmutableArray<MergeKey> keys)
    {
        if (list.ValueKind != JsonValueKind.Array)
            return default;
        foreach (var entry in list.EnumerateArray())
        {
            if (IsSameEntry(entry, sample, keys))
                return entry;
        }

        return default;
    }

    public static bool Contains(JsonElement list, JsonElement value)
    {
        if (list.ValueKind != JsonValueKind.Array)
            return false;
        foreach (var entry in list.EnumerateArray())
        {
            if (JsonElement.DeepEquals(entry, value))
                return true;
        }

        return false;
    }

    public static bool IsMissing(this JsonElement value) =>
        value.ValueKind is JsonValueKind.Undefined or JsonValueKind.Null;

    /// <summary>Returns whether the value is missing, null, an empty object or an empty list.</summary>
    public static bool IsEmpty(this JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.Undefined or JsonValueKind.Null => true,
            JsonValueKind.Object => value.GetPropertyCount() == 0,
            JsonValueKind.Array => value.GetArrayLength() == 0,
            _ => false,
        };

    private static bool IsSameEntry(JsonElement left, JsonElement right, ImmutableArray<MergeKey> keys)
    {
        foreach (var key in keys)
        {
            if (!key.Matches(left, right))
                return false;
        }

        return true;
    }
}
