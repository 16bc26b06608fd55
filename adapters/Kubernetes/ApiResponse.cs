using System.Net;
using System.Text;
using System.Text.Json;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Adapters.Kubernetes;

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
        && ReadString(status, "reason") == "NotFound"
        && status.TryGetProperty("details", out var details)
        && ReadString(details, "name") == name;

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
        return KubernetesApiException.FromResponse(
            code,
            ReadString(status, "reason") ?? code.ToString(),
            ReadString(status, "message") ?? $"the API server returned HTTP {(int)code}",
            InvalidFields(status)
        );
    }

    private static IEnumerable<string?> InvalidFields(JsonElement status) =>
        status.TryGetProperty("details", out var details)
        && details.ValueKind == JsonValueKind.Object
        && details.TryGetProperty("causes", out var causes)
        && causes.ValueKind == JsonValueKind.Array
            ? causes.EnumerateArray().Select(cause => ReadString(cause, "field"))
            : [];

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
            return ReadString(json, "kind") == "Status" ? json : null;
        }
        catch (JsonException)
        {
            // A proxy or the server's HTTP router responds in plain text, which then becomes the message.
            return null;
        }
    }

    private static string? ReadString(JsonElement owner, string name) =>
        owner.ValueKind == JsonValueKind.Object
        && owner.TryGetProperty(name, out var value)
        && value.ValueKind == JsonValueKind.String
            ? value.GetString()
            : null;
}
