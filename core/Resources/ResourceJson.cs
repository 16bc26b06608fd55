using System.Text.Encodings.Web;
using System.Text.Json.Serialization;

namespace GitOpsKafka.Core.Resources;

/// <summary>
/// Serializes resources as JSON, with camelCase property names, enums as strings and null values omitted. Thread-safe.
/// </summary>
public static class ResourceJson
{
    public static JsonSerializerOptions Options { get; } = CreateOptions();

    /// <summary>Options that keep quotes and non-ASCII letters readable. The text must not go into HTML.</summary>
    public static JsonSerializerOptions RelaxedEscaping { get; } =
        new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>
    /// Options that reject null in a non-nullable field, because the rules rely on such fields not being null.
    /// </summary>
    private static JsonSerializerOptions NonNullableOptions { get; } =
        new(Options) { RespectNullableAnnotations = true };

    /// <summary>Deserializes a resource that has already been validated against the schema.</summary>
    /// <exception cref="JsonException">A value does not match its type.</exception>
    public static Resource Read(ResourceKind kind, JsonElement json) =>
        (Resource)json.Deserialize(kind.ClrType, Options)!;

    public static T Read<T>(JsonElement json)
        where T : Resource => json.Deserialize<T>(Options)!;

    /// <summary>Deserializes a resource for the rules, which also validate resources that violate the schema.</summary>
    /// <param name="invalidPath">
    /// The path of the value that does not match its type, such as <c>$.spec.partitions</c>. Empty on success.
    /// </param>
    /// <returns>Null if a value does not match its type.</returns>
    public static Resource? TryRead(ResourceKind kind, JsonElement json, out string invalidPath)
    {
        invalidPath = "";
        try
        {
            return (Resource?)json.Deserialize(kind.ClrType, NonNullableOptions);
        }
        catch (JsonException exception)
        {
            invalidPath = exception.Path ?? "";
            return null;
        }
    }

    /// <summary>
    /// Deserializes a live resource. This can fail, because the schema may have become stricter since the resource was
    /// stored, and a schema cannot express every constraint on a value.
    /// </summary>
    /// <returns>Null if a value does not match its type.</returns>
    public static T? TryRead<T>(JsonElement json)
        where T : Resource
    {
        try
        {
            return Read<T>(json);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static JsonSerializerOptions CreateOptions()
    {
        var options = new JsonSerializerOptions(JsonSerializerDefaults.Web)
        {
            PropertyNameCaseInsensitive = false,
            NumberHandling = JsonNumberHandling.Strict,
            DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
            Converters = { new JsonStringEnumConverter(), new SharedText.Converter() },
        };
        options.MakeReadOnly(populateMissingResolver: true);
        return options;
    }
}
