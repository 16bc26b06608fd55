using System.Text.Json;
using System.Text.Json.Serialization;

namespace GitOpsKafka.Platform.Resources;

/// <summary>How resources are written as JSON: camelCase names, enums by name, nothing written for null. Thread-safe.</summary>
public static class ResourceJson
{
    public static JsonSerializerOptions Options { get; } = Create();

    /// <summary>For rules: null in a field that has no null would reach those that rely on it.</summary>
    public static JsonSerializerOptions WithoutNulls { get; } = CreateWithoutNulls();

    /// <exception cref="JsonException">A value does not fit its type; manifests are checked against the schema before.</exception>
    public static Resource Read(ResourceKind kind, JsonElement json) => (Resource)json.Deserialize(kind.ClrType, Options)!;

    public static T Read<T>(JsonElement json)
        where T : Resource => json.Deserialize<T>(Options)!;

    /// <summary>For rules, which also judge what is at odds with the schema.</summary>
    /// <param name="misfit">Path of the value that does not fit its type, <c>$.spec.partitions</c>; empty when all fit.</param>
    /// <returns>Null when a value does not fit its type.</returns>
    public static Resource? TryRead(ResourceKind kind, JsonElement json, out string misfit)
    {
        misfit = "";
        try
        {
            return (Resource?)json.Deserialize(kind.ClrType, WithoutNulls);
        }
        catch (JsonException exception)
        {
            misfit = exception.Path ?? "";
            return null;
        }
    }

    /// <summary>For what is stored: the schema may have become stricter since, and no schema knows all that a value must be.</summary>
    /// <returns>Null when a value does not fit its type.</returns>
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

    private static JsonSerializerOptions Create()
    {
        var options = new JsonSerializerOptions(JsonSerializerDefaults.Web)
        {
            PropertyNameCaseInsensitive = false,
            NumberHandling = JsonNumberHandling.Strict,
            DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
            Converters = { new JsonStringEnumConverter() },
        };
        options.MakeReadOnly(populateMissingResolver: true);
        return options;
    }

    private static JsonSerializerOptions CreateWithoutNulls()
    {
        var options = new JsonSerializerOptions(Options) { RespectNullableAnnotations = true };
        options.MakeReadOnly(populateMissingResolver: true);
        return options;
    }
}
