using System.Net;
using System.Net.WebSockets;
using GitOpsKafka.Clients.Network;
using GitOpsKafka.Clients.PortForwarding;

namespace GitOpsKafka.Clients.Kubernetes;

/// <summary>Sends the diagnostic requests to an API server. Thread-safe.</summary>
internal sealed class KubernetesDiagnostics(ApiClient client, Func<PodPort, CancellationToken, Task<WebSocket>> forward)
    : IKubernetesDiagnostics
{
    private static readonly TimeSpan MetricsTimeout = TimeSpan.FromSeconds(30);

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
            new ApiRequest("get", ServerVersion, "version"),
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
        var request = new ApiRequest("create", AccessReviews, ApiPaths.Of(AccessReviews, ""))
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

    /// <summary>
    /// Uses port forwarding, because the NetworkPolicies of the pods do not admit the API server's proxy.
    /// </summary>
    public async Task<string> GetMetricsAsync(ObjectKey pod, int port, CancellationToken cancellationToken)
    {
        var target = new PodPort(pod.Namespace, pod.Name, port);
        await using var connection = new PodStream(await forward(target, cancellationToken), target);
        var handler = HttpHandlers.Create(proxy: null, tls: null);
        handler.ConnectCallback = (_, _) => ValueTask.FromResult<Stream>(connection);
        using var http = new HttpClient(handler) { Timeout = MetricsTimeout };
        try
        {
            return await http.GetStringAsync(new Uri($"http://localhost:{port}/metrics"), cancellationToken);
        }
        catch (Exception failure) when (ApiFailures.IsNoResponse(failure, cancellationToken))
        {
            throw new KubernetesApiException(
                HttpStatusCode.BadGateway,
                "MetricsUnavailable",
                $"failed to read the metrics at {target}: {failure.GetBaseException().Message}",
                failure
            );
        }
    }
}
