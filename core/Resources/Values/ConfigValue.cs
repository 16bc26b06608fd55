using System.Text.Json.Serialization;

namespace GitOpsKafka.Core.Resources.Values;

/// <summary>
/// A Kafka configuration value as text. A manifest may contain a number, a boolean or a string. Kafka does not
/// distinguish <c>3</c> from <c>"3"</c>, so they are equal here. Immutable.
/// </summary>
[JsonConverter(typeof(Converter))]
public sealed record ConfigValue(string Text)
{
    public override string ToString() => Text;

    /// <summary>Parses the value of an integer setting, or returns null if the text is no integer.</summary>
    internal static long? ParseNumber(string? text) =>
        long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)
            ? number
            : null;

    internal sealed class Converter : JsonConverter<ConfigValue>
    {
        public override ConfigValue Read(
            ref Utf8JsonReader reader,
            Type typeToConvert,
            JsonSerializerOptions options
        ) =>
            reader.TokenType switch
            {
                JsonTokenType.String => new ConfigValue(reader.GetString()!),
                JsonTokenType.True => new ConfigValue("true"),
                JsonTokenType.False => new ConfigValue("false"),
                JsonTokenType.Number => new ConfigValue(JsonElement.ParseValue(ref reader).GetRawText()),
                _ => throw new JsonException("a configuration value must be a string, number or boolean"),
            };

        public override void Write(Utf8JsonWriter writer, ConfigValue value, JsonSerializerOptions options) =>
            writer.WriteStringValue(value.Text);
    }
}
