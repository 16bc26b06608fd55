using System.Diagnostics;
using System.Net;
using System.Net.Http.Headers;
using System.Security.Cryptography;

namespace GitOpsKafka.Clients.Kubernetes;

/// <summary>Describes one request to the API server. Immutable.</summary>
/// <param name="Verb">The verb that Kubernetes uses in audit logs and RBAC, such as get, list, watch or patch.</param>
/// <param name="Path">The path and query, relative to the server URL.</param>
internal sealed record ApiRequest(string Verb, ResourceType Type, string Path)
{
    public const string Json = "application/json";

    /// <summary>The media type of server-side apply. The body is JSON, which is valid YAML.</summary>
    public const string ApplyPatch = "application/apply-patch+yaml";

    /// <summary>The media type of a JSON merge patch (RFC 7386).</summary>
    public const string MergePatch = "application/merge-patch+json";

    /// <summary>The media type of a JSON patch (RFC 6902).</summary>
    public const string JsonPatch = "application/json-patch+json";

    public HttpMethod Method =>
        Verb switch
        {
            "get" or "list" or "watch" => HttpMethod.Get,
            "create" or "post" => HttpMethod.Post,
            "patch" => HttpMethod.Patch,
            "delete" => HttpMethod.Delete,
            _ => throw new UnreachableException(),
        };

    public byte[]? Body { get; init; }

    public string MediaType { get; init; } = Json;

    /// <summary>The subprotocol of the WebSocket that the request opens; null for an ordinary request.</summary>
    public string? WebSocketProtocol { get; init; }

    public HttpRequestMessage ToMessage()
    {
        var message = new HttpRequestMessage(Method, new Uri(Path, UriKind.Relative))
        {
            Content = Body is null ? null : new ByteArrayContent(Body),
            // The API server accepts WebSockets only as an upgrade of HTTP/1.1.
            Version = WebSocketProtocol is null ? HttpVersion.Version20 : HttpVersion.Version11,
        };
        // The API server passes an upgrade on to the kubelet, which responds with 406 if only JSON is accepted.
        message.Headers.TryAddWithoutValidation("Accept", WebSocketProtocol is null ? Json : "*/*");
        message.Content?.Headers.TryAddWithoutValidation("Content-Type", MediaType);
        if (WebSocketProtocol is not null)
            AddUpgradeHeaders(message.Headers, WebSocketProtocol);
        return message;
    }

    /// <summary>Source: RFC 6455, section 4.1.</summary>
    private static void AddUpgradeHeaders(HttpRequestHeaders headers, string protocol)
    {
        headers.Add("Connection", "Upgrade");
        headers.Add("Upgrade", "websocket");
        headers.Add("Sec-WebSocket-Version", "13");
        headers.Add("Sec-WebSocket-Key", Convert.ToBase64String(RandomNumberGenerator.GetBytes(16)));
        headers.Add("Sec-WebSocket-Protocol", protocol);
    }
}
