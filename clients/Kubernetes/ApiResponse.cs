using System.Net;

namespace GitOpsKafka.Clients.Kubernetes;

/// <summary>A fully buffered response from the API server. Immutable.</summary>
internal sealed record ApiResponse(HttpStatusCode Status, byte[] Body)
{
    private const int MaxMessageLength = 500;

    public bool IsSuccess => (int)Status is >= 200 and < 300;

    /// <summary>Returns this response if it is successful.</summary>
    /// <exception cref="KubernetesApiException">The server returned an error.</exception>
    public ApiResponse OrThrow() => IsSuccess ? this : throw ToException();

    public KubeObject ToObject(ResourceType type) =>
        KubeObject.Of(type, ApiVersions.WithApiVersion(JsonElement.Parse(Body), type));

    /// <summary>
    /// Returns whether the server knows the type and reports that this object does not exist. Other 404 responses, such
    /// as for an unknown type or namespace, name no object or a different one.
    /// </summary>
    public bool IsNoSuchObject(string name) =>
        Status == HttpStatusCode.NotFound
        && ReadStatus() is { } status
        && status.Text("reason") == "NotFound"
        && status.At("details")?.Text("name") == name;

    public KubernetesApiException ToException() => ReadStatus() is { } status ? FromStatus(status, Status) : FromText();

    /// <summary>
    /// Converts a <c>Status</c> object, which is the body of every error response and of ERROR events in a watch.
    /// </summary>
    public static KubernetesApiException FromStatus(JsonElement status, HttpStatusCode fallbackCode)
    {
        var code =
            status.TryGetProperty("code", out var codeElement) && codeElement.TryGetInt32(out var number)
                ? (HttpStatusCode)number
                : fallbackCode;
        var causes = status.At("details", "causes").Items().ToList();
        // Kubernetes 1.36 forbids a resize that exceeds the machine. Unlike a quota, that concerns only this pod, so it
        // counts as invalid. Source: https://github.com/kubernetes/kubernetes/pull/136043.
        if (causes.Exists(cause => cause.Text("reason") == "NodeCapacity"))
            code = HttpStatusCode.UnprocessableEntity;
        return KubernetesApiException.FromResponse(
            code,
            status.Text("reason") ?? code.ToString(),
            status.Text("message") ?? $"the API server returned HTTP {(int)code}",
            causes.Select(cause => cause.Text("field"))
        );
    }

    private KubernetesApiException FromText()
    {
        var text = Encoding.UTF8.GetString(Body.AsSpan(0, Math.Min(Body.Length, MaxMessageLength))).Trim();
        return new KubernetesApiException(
            Status,
            Status.ToString(),
            $"the API server returned HTTP {(int)Status}: {text}"
        );
    }

    private JsonElement? ReadStatus()
    {
        try
        {
            var json = JsonElement.Parse(Body);
            return json.Text("kind") == "Status" ? json : null;
        }
        catch (JsonException)
        {
            // A proxy or the server's HTTP router responds in plain text, which then becomes the message.
            return null;
        }
    }
}
