using System.Collections.Frozen;
using System.Reflection;
using System.Text.Json.Serialization;
using GitOpsKafka.Core.CrdSchemas;
using k8s.Models;

namespace GitOpsKafka.Core.Rules.General;

/// <summary>
/// Compares JSON with a model class of the Kubernetes client, and reports unknown fields and values of the wrong type.
/// Values are never printed, because containers can hold secrets. Thread-safe.
/// </summary>
internal static class KubernetesTypeCheck
{
    private static readonly ConcurrentDictionary<Type, FrozenDictionary<string, Type>> FieldsByModel = new();

    public static IEnumerable<Finding> Check(FieldPath path, JsonElement json, Type model)
    {
        var findings = new List<Finding>();
        Check(path, json, model, findings);
        return findings;
    }

    private static void Check(FieldPath path, JsonElement json, Type declared, List<Finding> findings)
    {
        if (json.ValueKind == JsonValueKind.Null)
            return;
        var type = Nullable.GetUnderlyingType(declared) ?? declared;
        if (DescribeMismatch(json, type) is { } expected)
        {
            findings.Add(Finding.FieldRemark(path, $"must be {expected}; the API server rejects other values"));
        }
        else if (json.ValueKind == JsonValueKind.Array)
        {
            foreach (var (index, item) in json.EnumerateArray().Index())
                Check(path.Index(index), item, type.GenericTypeArguments[0], findings);
        }
        else if (IsGeneric(type, typeof(IDictionary<,>)))
        {
            foreach (var entry in json.EnumerateObject())
                Check(path.Key(entry.Name), entry.Value, type.GenericTypeArguments[1], findings);
        }
        else if (json.ValueKind == JsonValueKind.Object && type != typeof(object))
        {
            CheckFields(path, json, type, findings);
        }
    }

    private static void CheckFields(FieldPath path, JsonElement json, Type model, List<Finding> findings)
    {
        var fields = FieldsByModel.GetOrAdd(model, FieldsOf);
        foreach (var field in json.EnumerateObject())
        {
            if (fields.TryGetValue(field.Name, out var type))
            {
                Check(path.Field(field.Name), field.Value, type, findings);
                continue;
            }

            var remedy = WordSuggestion.FindClosest(field.Name, fields.Keys.Order(StringComparer.Ordinal))
                is { } nearest
                ? $"did you mean {Print.Value(nearest)}?"
                : "remove it unless your Kubernetes version supports it";
            var name = model.Name.StartsWith("V1", StringComparison.Ordinal) ? model.Name[2..] : model.Name;
            findings.Add(Finding.FieldRemark(path.Field(field.Name), $"unknown field of {name}; {remedy}"));
        }
    }

    /// <returns>A description of the expected value; null when the value has that type.</returns>
    private static string? DescribeMismatch(JsonElement json, Type type)
    {
        var kind = json.ValueKind;
        if (type == typeof(object))
            return kind == JsonValueKind.Array ? "an object" : null;
        if (type == typeof(string) || type == typeof(DateTime) || type == typeof(byte[]))
            return kind == JsonValueKind.String ? null : "a string";
        if (type == typeof(bool))
            return kind is JsonValueKind.True or JsonValueKind.False ? null : "true or false";
        if (type == typeof(int) || type == typeof(long))
            return kind == JsonValueKind.Number ? null : "an integer";
        if (type == typeof(IntOrString) || type == typeof(ResourceQuantity))
            return kind is JsonValueKind.String or JsonValueKind.Number ? null : "a string or a number";
        if (IsGeneric(type, typeof(IList<>)))
            return kind == JsonValueKind.Array ? null : "a list";
        return kind == JsonValueKind.Object ? null : "an object";
    }

    private static bool IsGeneric(Type type, Type definition) =>
        type.IsGenericType && type.GetGenericTypeDefinition() == definition;

    private static FrozenDictionary<string, Type> FieldsOf(Type model)
    {
        var fields = new Dictionary<string, Type>(StringComparer.Ordinal);
        foreach (var property in model.GetProperties())
        {
            if (property.GetCustomAttribute<JsonPropertyNameAttribute>() is { } attribute)
                fields[attribute.Name] = property.PropertyType;
        }

        return fields.ToFrozenDictionary(StringComparer.Ordinal);
    }
}
