using System.Text.Json.Serialization;

namespace GitOpsKafka.Ui.Views;

/// <summary>
/// Serializes view models. Property names and enum values are camelCase, null values are omitted, and a resource is
/// written as <c>Kind/namespace/name</c>. Thread-safe.
/// </summary>
internal static class ViewJson
{
    private static readonly JsonSerializerOptions Options = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase), new ResourceKeyConverter() },
    };

    public static string Serialize<TModel>(TModel model) => JsonSerializer.Serialize(model, Options);
}
