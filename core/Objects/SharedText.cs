using System.Text.Json.Serialization;

namespace GitOpsKafka.Core.Objects;

/// <summary>
/// Lets equal texts share one string, such as a namespace or a configuration key that thousands of cached resources
/// repeat. The table has a fixed size, and a text replaces the previous one in its slot. Thread-safe.
/// </summary>
internal static class SharedText
{
    private const int MaxLength = 256;

    private static readonly string?[] Slots = new string?[4096];

    public static string Of(string text)
    {
        if (text.Length > MaxLength)
            return text;
        ref var slot = ref Slots[(uint)text.GetHashCode(StringComparison.Ordinal) % Slots.Length];
        var shared = slot;
        return shared == text ? shared : slot = text;
    }

    /// <summary>Shares the strings and the dictionary keys of deserialized objects.</summary>
    public sealed class Converter : JsonConverter<string>
    {
        public override string Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            Of(reader.GetString()!);

        public override string ReadAsPropertyName(
            ref Utf8JsonReader reader,
            Type typeToConvert,
            JsonSerializerOptions options
        ) => Of(reader.GetString()!);

        public override void Write(Utf8JsonWriter writer, string value, JsonSerializerOptions options) =>
            writer.WriteStringValue(value);
    }
}
