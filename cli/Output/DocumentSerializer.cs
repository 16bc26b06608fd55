using System.Text.Encodings.Web;
using System.Text.Json.Serialization;

namespace GitOpsKafka.Cli.Output;

/// <summary>
/// Serializes values as JSON or YAML, with camelCase property names and enum members, and without null properties.
/// Pure.
/// </summary>
internal static class DocumentSerializer
{
    private static readonly JsonSerializerOptions Compact = new(JsonSerializerDefaults.Web)
    {
        // The text goes to a terminal or a file, not into HTML.
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        MaxDepth = 256,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase), new ResourceKeyConverter() },
    };

    private static readonly JsonSerializerOptions Indented = new(Compact) { WriteIndented = true };

    public static string Json<T>(T value) => JsonSerializer.Serialize(value, Indented);

    /// <summary>Serializes a value as JSON on a single line.</summary>
    public static string JsonLine<T>(T value) => JsonSerializer.Serialize(value, Compact);

    public static string Yaml<T>(T value) => YamlText.Write(JsonSerializer.SerializeToElement(value, Compact));
}
