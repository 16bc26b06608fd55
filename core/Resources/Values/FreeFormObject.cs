using System.Text.Json.Serialization;

namespace GitOpsKafka.Core.Resources.Values;

/// <summary>
/// A JSON object whose fields Kubernetes defines and validates, so new Kubernetes fields do not require a new
/// GitOpsKafka release. Two instances are equal if their JSON is equal. Immutable.
/// </summary>
[JsonConverter(typeof(Converter))]
public sealed record FreeFormObject
{
    private FreeFormObject(JsonElement json) => Json = json;

    /// <summary>The JSON, which is always an object.</summary>
    public JsonElement Json { get; }

    /// <summary>Parses a JSON object.</summary>
    /// <exception cref="JsonException">The text is not a JSON object.</exception>
    public static FreeFormObject Parse(string text) => Of(JsonElement.Parse(text));

    /// <summary>Returns the value of a field, or null if the field is missing or is not a string.</summary>
    public string? GetString(string field) => Json.Text(field);

    public bool Equals(FreeFormObject? other) => other is not null && JsonElement.DeepEquals(Json, other.Json);

    public override int GetHashCode() => Json.GetPropertyCount();

    public override string ToString() => Json.GetRawText();

    private static FreeFormObject Of(JsonElement json) =>
        json.ValueKind == JsonValueKind.Object
            ? new FreeFormObject(json)
            : throw new JsonException("must be an object");

    internal sealed class Converter : JsonConverter<FreeFormObject>
    {
        public override FreeFormObject Read(
            ref Utf8JsonReader reader,
            Type typeToConvert,
            JsonSerializerOptions options
        ) => Of(JsonElement.ParseValue(ref reader));

        public override void Write(Utf8JsonWriter writer, FreeFormObject value, JsonSerializerOptions options) =>
            value.Json.WriteTo(writer);
    }
}
