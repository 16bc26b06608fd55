using System.Collections;

namespace GitOpsKafka.Cli.Demo.Prerequisites;

/// <summary>Walks a typed spec, so that a new field that references a Secret needs no code in the demo. Pure.</summary>
internal static class SpecValues
{
    /// <summary>Returns each nested object of the spec, with the name of the property that holds it.</summary>
    public static IEnumerable<(string Property, object Value)> Of(Resource resource) =>
        Walk("Spec", resource.GetType().GetProperty("Spec")?.GetValue(resource));

    private static IEnumerable<(string Property, object Value)> Walk(string property, object? value)
    {
        if (value is null or string or ValueType)
            return [];
        if (value is SecretValue secret)
            return Walk(property, secret.SecretKeyRef);
        if (value is IEnumerable items)
            return items.Cast<object?>().SelectMany(item => Walk(property, item));
        if (value.GetType().Assembly != typeof(Resource).Assembly)
            return [];
        return value
            .GetType()
            .GetProperties()
            .Where(child => child.CanWrite)
            .SelectMany(child => Walk(child.Name, child.GetValue(value)))
            .Prepend((property, value));
    }
}
