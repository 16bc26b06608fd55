using System.Net;
using System.Net.Sockets;
using GitOpsKafka.Core.Connections;

namespace GitOpsKafka.Clients.Http;

/// <summary>
/// Gives the failures of an external REST API a reason that names their cause. The URL can lead to any server, so no
/// message quotes a response that is not in the format of a registry or of Kafka Connect. Pure.
/// </summary>
internal static class HttpFailures
{
    /// <summary>Classifies a request that got no response.</summary>
    public static ServerApiException Of(ResolvedHttpConnection connection, Exception failure)
    {
        var (reason, problem) = Classify(connection, failure);
        return Failure(reason, $"cannot connect to {connection}: {problem}");
    }

    /// <summary>
    /// Returns the failure that a response means for every API, or null if the caller must interpret it.
    /// </summary>
    /// <param name="request">The method and the path, for the message.</param>
    public static ServerApiException? Find(
        ResolvedHttpConnection connection,
        string request,
        HttpResponseMessage response,
        byte[] body
    )
    {
        var status = $"{connection} returned HTTP {(int)response.StatusCode} for {request}";
        return response.StatusCode switch
        {
            HttpStatusCode.Unauthorized => Failure(
                nameof(ConnectionFailure.AuthenticationFailed),
                status + (connection.Credentials is null ? "; it requires credentials" : "; check the credentials")
            ),
            HttpStatusCode.Forbidden => new ServerApiException(
                isRejection: true,
                $"{status}; grant the user of GitOpsKafka this operation"
            )
            {
                Reason = ExternalReasons.PermissionDenied,
            },
            >= HttpStatusCode.MultipleChoices and < HttpStatusCode.BadRequest => Failure(
                ServiceReasons.Redirected,
                $"{status}; GitOpsKafka follows no redirects, so use the URL of the API itself"
            ),
            _ when IsFromApi(response, body) => null,
            >= HttpStatusCode.InternalServerError or HttpStatusCode.TooManyRequests => Failure(
                ServiceReasons.ServerUnreachable,
                status
            ),

            // A proxy in front of the API can limit the methods or the size of a request.
            HttpStatusCode.MethodNotAllowed or HttpStatusCode.RequestEntityTooLarge => new(isRejection: true, status),
            _ => Failure(
                ServiceReasons.UnexpectedResponse,
                $"{status}, but not in the format of the API; check the scheme and the path of the URL"
                    + (connection.Url.Scheme == Uri.UriSchemeHttps ? ", and the client certificate" : "")
            ),
        };
    }

    public static ServerApiException Failure(string reason, string message) =>
        new(isRejection: false, message) { Reason = reason };

    /// <summary>Both APIs respond with JSON or with nothing, and their errors have an <c>error_code</c>.</summary>
    private static bool IsFromApi(HttpResponseMessage response, byte[] body)
    {
        if (response.IsSuccessStatusCode)
            return body.AsSpan().TrimStart(" \t\r\n"u8) is [] or [(byte)'{' or (byte)'[' or (byte)'"', ..];
        try
        {
            return JsonElement.Parse(body) is { ValueKind: JsonValueKind.Object } error
                && error.TryGetProperty("error_code", out _);
        }
        catch (JsonException)
        {
            return false;
        }
    }

    private static (string Reason, string Problem) Classify(ResolvedHttpConnection connection, Exception failure)
    {
        for (var cause = failure; cause is not null; cause = cause.InnerException)
        {
            if (cause is ConnectionException known)
                return (known.Failure.ToString(), known.Message);
            if (cause is ServerApiException { Reason: { } reason })
                return (reason, cause.Message);
        }

        var root = failure.GetBaseException();
        var error = (failure as HttpRequestException)?.HttpRequestError;
        if (root is SocketException)
            return (ServiceReasons.ServerUnreachable, root.Message);

        // With TLS 1.3, the server's alert arrives only after the client has completed its handshake.
        if (
            error != HttpRequestError.InvalidResponse
            && root.Message.Contains(" alert ", StringComparison.Ordinal)
            && IsAboutCertificate(root)
        )
        {
            var problem = connection.Tls?.CertificatePem is null
                ? "the server requires a client certificate"
                : "the server rejected the client certificate; check its issuer and its expiry date";
            return (nameof(ConnectionFailure.AuthenticationFailed), problem);
        }

        return error switch
        {
            HttpRequestError.SecureConnectionError => (
                nameof(ConnectionFailure.ProtocolMismatch),
                $"the TLS handshake failed: {root.Message}; check that the port uses HTTPS"
            ),
            HttpRequestError.InvalidResponse => (
                nameof(ConnectionFailure.ProtocolMismatch),
                "the response is not HTTP; check the scheme and the port of the URL"
            ),
            HttpRequestError.ProxyTunnelError => (
                ServiceReasons.ServerUnreachable,
                "the proxy did not open a tunnel; check HTTPS_PROXY and NO_PROXY"
            ),
            HttpRequestError.ConfigurationLimitExceeded => (
                ServiceReasons.UnexpectedResponse,
                "the response is too large"
            ),
            _ => (
                ServiceReasons.ServerUnreachable,
                "the server closed the connection; check the scheme and the port of the URL, and the client certificate"
            ),
        };
    }

    private static bool IsAboutCertificate(Exception alert) =>
        alert.Message.Contains("certificate", StringComparison.Ordinal)
        || alert.Message.Contains("unknown ca", StringComparison.Ordinal);
}
