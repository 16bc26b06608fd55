namespace GitOpsKafka.Clients.Kubernetes;

/// <summary>
/// Handles TLSRoute, which earlier releases of the Gateway API have only in an alpha version with the same fields. Only
/// <c>apiVersion</c> is rewritten in requests and responses. Thread-safe.
/// </summary>
internal static class ApiVersions
{
    public static bool HasOlderVersions(ResourceType type) => type == ResourceType.TlsRoutes;

    /// <summary>Returns a type that <see cref="HasOlderVersions"/> in each of its versions, newest first.</summary>
    public static ResourceType[] VersionsOf(ResourceType type) =>
        [type, type with { Version = "v1alpha3" }, type with { Version = "v1alpha2" }];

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
