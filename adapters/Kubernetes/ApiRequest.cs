using GitOpsKafka.Platform.Objects;

namespace GitOpsKafka.Adapters.Kubernetes;

/// <summary>Describes one request to the API server. Immutable.</summary>
/// <param name="Verb">The verb that Kubernetes uses in audit logs and RBAC, such as get, list, watch or patch.</param>
/// <param name="Path">The path and query, relative to the server URL.</param>
internal sealed record ApiRequest(string Verb, HttpMethod Method, ResourceType Type, string Path)
{
    public const string Json = "application/json";

    /// <summary>The media type of server-side apply. The body is JSON, which is valid YAML.</summary>
    public const string ApplyPatch = "application/apply-patch+yaml";

    /// <summary>The media type of a JSON merge patch (RFC 7386).</summary>
    public const string MergePatch = "application/merge-patch+json";

    public byte[]? Body { get; init; }

    public string MediaType { get; init; } = Json;

    public HttpRequestMessage ToMessage()
    {
        var message = new HttpRequestMessage(Method, new Uri(Path, UriKind.Relative))
        {
            Content = Body is null ? null : new ByteArrayContent(Body),
        };
        message.Headers.TryAddWithoutValidation("Accept", Json);
        message.Content?.Headers.TryAddWithoutValidation("Content-Type", MediaType);
        return message;
    }
}
