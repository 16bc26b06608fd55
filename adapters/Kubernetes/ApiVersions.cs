using System.Collections.Frozen;
using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Objects;

namespace GitOpsKafka.Adapters.Kubernetes;

/// <summary>
/// Handles types that some supported API servers serve only in an older version with the same fields. Only
/// <c>apiVersion</c> is rewritten in requests and responses. Thread-safe. Source:
/// https://kubernetes.io/docs/reference/using-api/deprecation-guide/.
/// </summary>
internal static class ApiVersions
{
    /// <summary>
    /// The fallback versions of each type, newest first. Kubernetes 1.20 and earlier do not serve policy/v1.
    /// </summary>
    private static readonly FrozenDictionary<ResourceType, ImmutableArray<string>> OlderVersions = new Dictionary<
        ResourceType,
        ImmutableArray<string>
    >
    {
        [ResourceType.PodDisruptionBudgets] = ["v1beta1"],
        [ResourceType.TlsRoutes] = ["v1alpha3", "v1alpha2"],
    }.ToFrozenDictionary();

    public static bool HasOlderVersions(ResourceType type) => OlderVersions.ContainsKey(type);

    /// <summary>Returns the type in each of its versions, newest first.</summary>
    public static IEnumerable<ResourceType> VersionsOf(ResourceType type) =>
        OlderVersions[type].Select(version => type with { Version = version }).Prepend(type);

    /// <summary>Selects the newest version of the type that the server serves.</summary>
    /// <param name="versions">The versions that the server serves for the type's group.</param>
    /// <returns>
    /// The type in that version. If the server serves no known version, the type is unchanged, and the server reports
    /// the error.
    /// </returns>
    public static ResourceType Choose(ResourceType type, IReadOnlySet<string> versions) =>
        !versions.Contains(type.Version) && OlderVersions[type].FirstOrDefault(versions.Contains) is { } older
            ? type with
            {
                Version = older,
            }
            : type;

    /// <summary>
    /// Returns the object with the type's <c>apiVersion</c>. An object without that field, such as a list item, is
    /// unchanged.
    /// </summary>
    public static JsonElement WithApiVersion(JsonElement json, ResourceType type)
    {
        if (
            json.ValueKind != JsonValueKind.Object
            || !json.TryGetProperty("apiVersion", out var version)
            || version.ValueEquals(type.ApiVersion)
        )
            return json;
        var copy = JsonObject.Create(json)!;
        copy["apiVersion"] = type.ApiVersion;
        return JsonSerializer.SerializeToElement(copy);
    }
}
