using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Core.Events;

/// <summary>
/// The JSON options for event data: property names and enum members are in camelCase, nulls are written, and resource
/// keys are strings. On reading, a missing field is an error, but an unknown field is ignored so that fields can be
/// added. Thread-safe.
/// </summary>
internal static class EventJson
{
    /// <summary>The maximum nesting depth. A manifest alone can be 64 levels deep.</summary>
    public const int MaxDepth = 128;

    // These properties are computed from the others. For events, the envelope already contains them.
    private static readonly string[] DerivedProperties = ["eventType", "about", "eventId", "added", "removed"];

    public static JsonSerializerOptions Options { get; } = CreateOptions();

    private static JsonSerializerOptions CreateOptions()
    {
        var options = new JsonSerializerOptions(JsonSerializerDefaults.Web)
        {
            PropertyNameCaseInsensitive = false,
            NumberHandling = JsonNumberHandling.Strict,
            MaxDepth = MaxDepth,
            RespectNullableAnnotations = true,
            RespectRequiredConstructorParameters = true,
            Converters =
            {
                new JsonStringEnumConverter(JsonNamingPolicy.CamelCase, allowIntegerValues: false),
                new ResourceKeyConverter(),
                new ElementConverter(),
            },
            TypeInfoResolver = new DefaultJsonTypeInfoResolver { Modifiers = { RemoveDerivedProperties } },
        };
        options.MakeReadOnly();
        return options;
    }

    private static void RemoveDerivedProperties(JsonTypeInfo type)
    {
        if (!type.Type.IsAssignableTo(typeof(PlatformEvent)) && type.Type != typeof(PartitionMove))
            return;
        foreach (var property in type.Properties.Where(property => DerivedProperties.Contains(property.Name)).ToArray())
            type.Properties.Remove(property);
    }

    /// <summary>
    /// Writes a number as a string if RFC 8785 would format it differently. A value such as <c>0.50</c> or
    /// 9223372036854775807 must reach the worker as the author wrote it, and two such numbers must not have the same
    /// hash. A Kafka setting has the same meaning in either form.
    /// </summary>
    private sealed class ElementConverter : JsonConverter<JsonElement>
    {
        public override bool HandleNull => true;

        public override JsonElement Read(
            ref Utf8JsonReader reader,
            Type typeToConvert,
            JsonSerializerOptions options
        ) => JsonElement.ParseValue(ref reader);

        public override void Write(Utf8JsonWriter writer, JsonElement value, JsonSerializerOptions options)
        {
            if (value.ValueKind != JsonValueKind.Undefined && ExactNumbers.Quote(value) is { } node)
                node.WriteTo(writer);
            else
                writer.WriteNullValue();
        }
    }
}
