using System.Text;
using System.Text.Json;
using GitOpsKafka.Platform.Objects;

namespace GitOpsKafka.Adapters.Kubernetes;

/// <summary>Sends the diagnostic requests to an API server. Thread-safe.</summary>
internal sealed class KubernetesDiagnostics(ApiClient client) : IKubernetesDiagnostics
{
    /// <summary>Names the request in errors and metrics. The version is not a resource.</summary>
    private static readonly ResourceType ServerVersion = new("", "v1", "version", "Version");

    private static readonly ResourceType AccessReviews = new(
        "authorization.k8s.io",
        "v1",
        "selfsubjectaccessreviews",
        "SelfSubjectAccessReview"
    );

    public Task<string> GetVersionAsync(CancellationToken cancellationToken) =>
        client.SendAsync(
            new ApiRequest("get", HttpMethod.Get, ServerVersion, "version"),
            response => JsonElement.Parse(response.OrThrow().Body).GetProperty("gitVersion").ToString(),
            cancellationToken
        );

    public Task<bool> IsAllowedAsync(
        string verb,
        ResourceType type,
        string @namespace,
        CancellationToken cancellationToken
    )
    {
        var attributes = new
        {
            verb,
            group = type.Group,
            resource = type.Plural,
            @namespace,
        };
        var review = new
        {
            apiVersion = AccessReviews.ApiVersion,
            kind = AccessReviews.Kind,
            spec = new { resourceAttributes = attributes },
        };
        var request = new ApiRequest("create", HttpMethod.Post, AccessReviews, ApiPaths.Of(AccessReviews, ""))
        {
            Body = JsonSerializer.SerializeToUtf8Bytes(review),
        };
        return client.SendAsync(
            request,
            response =>
                JsonElement.Parse(response.OrThrow().Body).GetProperty("status").GetProperty("allowed").GetBoolean(),
            cancellationToken
        );
    }

    public Task<string> GetMetricsAsync(ObjectKey pod, int port, CancellationToken cancellationToken) =>
        client.SendAsync(
            new ApiRequest("get", HttpMethod.Get, pod.Type, $"{ApiPaths.Of(pod)}:{port}/proxy/metrics"),
            response => Encoding.UTF8.GetString(response.OrThrow().Body),
            cancellationToken
        );
}
