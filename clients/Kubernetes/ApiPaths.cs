using Microsoft.AspNetCore.WebUtilities;

namespace GitOpsKafka.Clients.Kubernetes;

/// <summary>
/// Builds the paths of the Kubernetes API. Thread-safe. Source:
/// https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-uris.
/// </summary>
internal static class ApiPaths
{
    /// <summary>Returns the path of a collection.</summary>
    /// <param name="namespace">Null for all namespaces; empty for cluster-scoped objects.</param>
    public static string Of(ResourceType type, string? @namespace) =>
        $"{(type.Group.Length == 0 ? "api" : $"apis/{type.Group}")}/{type.Version}{(string.IsNullOrEmpty(@namespace) ? "" : $"/namespaces/{Uri.EscapeDataString(@namespace)}")}/{type.Plural}";

    public static string Of(ObjectKey key) => $"{Of(key.Type, key.Namespace)}/{Uri.EscapeDataString(key.Name)}";

    /// <summary>Appends the query parameters whose value is not null.</summary>
    public static string WithQuery(this string path, params IEnumerable<(string Name, string? Value)> parameters) =>
        QueryHelpers.AddQueryString(
            path,
            parameters.Select(parameter => KeyValuePair.Create(parameter.Name, parameter.Value))
        );
}
