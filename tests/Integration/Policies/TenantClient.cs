using System.Net.Http.Headers;

namespace GitOpsKafka.Tests.Integration.Policies;

/// <summary>Writes resources in the namespace of a tenant, as one Kubernetes user.</summary>
internal sealed class TenantClient(LivePlatform platform, string user)
{
    public const string Admitted = "admitted";

    public static JsonObject Manifest(string kind, string name, string spec)
    {
        var manifest = new JsonObject
        {
            ["apiVersion"] = ResourceKinds.ApiVersion,
            ["kind"] = kind,
            ["metadata"] = new JsonObject { ["name"] = name, ["namespace"] = "shop" },
            ["spec"] = JsonNode.Parse(spec),
        };
        manifest["spec"]!["clusterRef"] = new JsonObject { ["name"] = "orders", ["namespace"] = "streaming" };
        return manifest;
    }

    public static JsonObject Topic(string name, string retention) =>
        Manifest(
            "KafkaTopic",
            name,
            $$"""{"partitions": 1, "replicationFactor": 1, "config": {"retention.ms": "{{retention}}"} }"""
        );

    public static KubeObject ToObject(JsonObject manifest) =>
        KubeObject.Of(ResourceKinds.Get($"{manifest["kind"]}").Type, manifest);

    /// <summary>Returns a copy with a label or an annotation.</summary>
    /// <param name="value">Null for the value with which the manifest looks as if a worker had applied it.</param>
    public static JsonObject With(JsonObject manifest, string map, string name, string? value = null)
    {
        var copy = manifest.DeepClone().AsObject();
        copy["metadata"]![map] ??= new JsonObject();
        copy["metadata"]![map]![name] = value
            ?? name switch
            {
                MetadataKeys.AppliedSpec => manifest["spec"]!.ToJsonString(),
                MetadataKeys.DesiredHash => UnmanagedResources.DesiredOf(ToObject(manifest))!.Hash,
                MetadataKeys.Source => "platform",
                _ => "true",
            };
        return copy;
    }

    /// <returns><see cref="Admitted"/>, or the response with the denial.</returns>
    public Task<string> CreateAsync(JsonObject manifest, string query = "") =>
        SendAsync(HttpMethod.Post, $"?{query}", "application/json", manifest);

    /// <inheritdoc cref="CreateAsync"/>
    public Task<string> PatchAsync(JsonObject manifest, string query = "") =>
        SendAsync(
            HttpMethod.Patch,
            $"/{manifest["metadata"]!["name"]}?{query}",
            "application/merge-patch+json",
            manifest
        );

    private async Task<string> SendAsync(HttpMethod method, string suffix, string contentType, JsonObject manifest)
    {
        var path = $"apis/{ResourceKinds.ApiVersion}/namespaces/shop/{ToObject(manifest).Key.Type.Plural}{suffix}";
        using var request = new HttpRequestMessage(method, new Uri(path, UriKind.Relative));
        request.Headers.Add("Impersonate-User", user);
        request.Content = new StringContent(manifest.ToJsonString(), new MediaTypeHeaderValue(contentType));
        using var response = await platform.Plane.Http.SendAsync(request);
        return response.IsSuccessStatusCode ? Admitted : await response.Content.ReadAsStringAsync();
    }
}
