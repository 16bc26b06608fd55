using System.Text.Json.Serialization;

namespace GitOpsKafka.Core.Resources;

/// <summary>Converts resource keys to and from <c>Kind/namespace/name</c>. Thread-safe.</summary>
public sealed class ResourceKeyConverter : JsonConverter<ResourceKey>
{
    public override ResourceKey Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        ResourceKey.TryParse(reader.TokenType == JsonTokenType.String ? reader.GetString() : null, out var key)
            ? key
            : throw new JsonException("expected a resource key: Kind/namespace/name");

    public override void Write(Utf8JsonWriter writer, ResourceKey value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value.ToString());
}
