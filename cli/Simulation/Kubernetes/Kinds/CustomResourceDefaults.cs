using System.ComponentModel;
using System.Reflection;

namespace GitOpsKafka.Cli.Simulation.Kubernetes.Kinds;

/// <summary>
/// Sets the defaults that the generated schemas declare through <see cref="DefaultValueAttribute"/>. A field gets its
/// default only if its parent object exists. Source:
/// https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#defaulting.
/// </summary>
internal static class CustomResourceDefaults
{
    /// <param name="type">Null for an unknown kind, which gets no defaults.</param>
    public static void SetDefaults(JsonObject json, Type? type)
    {
        if (type is not null && json["spec"] is JsonObject spec)
            DefaultObject(spec, type.GetProperty("Spec")!.PropertyType);
    }

    private static void DefaultObject(JsonObject json, Type type)
    {
        foreach (var property in type.GetProperties().Where(property => property.CanWrite))
        {
            var name = JsonNamingPolicy.CamelCase.ConvertName(property.Name);
            if (json[name] is null && property.GetCustomAttribute<DefaultValueAttribute>() is { } attribute)
                json[name] = JsonSerializer.SerializeToNode(attribute.Value, ResourceJson.Options);
            DefaultNested(json[name], property.PropertyType);
        }
    }

    private static void DefaultNested(JsonNode? value, Type type)
    {
        if (value is JsonObject child && type.Assembly == typeof(Resource).Assembly)
            DefaultObject(child, type);
        if (value is JsonArray list && type.IsGenericType && type.GetGenericArguments() is [var item])
        {
            foreach (var entry in list)
                DefaultNested(entry, item);
        }
    }
}
