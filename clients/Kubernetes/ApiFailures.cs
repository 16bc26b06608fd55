using k8s.Exceptions;

namespace GitOpsKafka.Clients.Kubernetes;

/// <summary>Converts transport, credential and parsing failures to Kubernetes API exceptions. Thread-safe.</summary>
internal static class ApiFailures
{
    /// <summary>
    /// Returns whether the error means that there is no usable response. A cancellation by the caller does not count.
    /// </summary>
    public static bool IsNoResponse(Exception error, CancellationToken cancellationToken) =>
        error switch
        {
            OperationCanceledException => !cancellationToken.IsCancellationRequested,
            HttpRequestException or IOException or KubeConfigException or KubernetesClientException => true,
            _ => IsMalformedJson(error),
        };

    public static KubernetesApiException NoResponse(ApiRequest request, Exception error)
    {
        var (reason, message) = error switch
        {
            OperationCanceledException => ("Timeout", "the request timed out"),
            _ when IsMalformedJson(error) => ("UnreadableAnswer", $"the response is malformed: {error.Message}"),
            KubeConfigException or KubernetesClientException => (
                "NoCredentials",
                $"cannot load credentials: {FirstLine(error.Message)}"
            ),
            HttpRequestException { HttpRequestError: HttpRequestError.SecureConnectionError } => (
                "Unreachable",
                $"the TLS handshake failed: {error.GetBaseException().Message}"
            ),
            _ => ("Unreachable", $"no response: {error.Message}"),
        };
        return new KubernetesApiException(default, reason, $"{request.Verb} {request.Type}: {message}", error);
    }

    /// <summary>
    /// Matches the exceptions that JsonElement throws for invalid JSON, a missing property or a value of the wrong
    /// type.
    /// </summary>
    private static bool IsMalformedJson(Exception error) =>
        error is JsonException or FormatException or KeyNotFoundException or InvalidOperationException;

    // The remaining lines are the stack trace of the credential plugin.
    private static string FirstLine(string text) =>
        text.AsSpan().IndexOf('\n') is var end and >= 0 ? text[..end] : text;
}
