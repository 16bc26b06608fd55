using GitOpsKafka.Clients.Network;
using GitOpsKafka.Reconciler.Git.Fetching;

namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>
/// Sends the requests of commit statuses and notifications. The author of a GitSource chooses their destination, so the
/// client uses only HTTPS, follows no redirect, and limits the time and the size of a response. Thread-safe.
/// </summary>
internal sealed class FeedbackHttp(TimeSpan timeout, TimeProvider time)
{
    private const int MaxResponseBytes = 1 << 20;

    public static StringContent ToContent(JsonObject body) =>
        new(body.ToJsonString(), Encoding.UTF8, "application/json");

    /// <param name="trust">The trusted CAs; null for the system's trust store.</param>
    /// <exception cref="DeliveryException">No complete response arrived.</exception>
    public async Task<FeedbackResponse> SendAsync(
        HttpRequestMessage request,
        ServerTrust? trust,
        CancellationToken cancellationToken
    )
    {
        if (request.RequestUri?.Scheme != Uri.UriSchemeHttps)
            throw new DeliveryException("the URL does not start with https://; correct it");
        request.Headers.UserAgent.ParseAdd("gitopskafka");
        // One connection for each request: requests are rare, and a rotated CA takes effect immediately.
        using var client = new HttpClient(CreateHandler(request.RequestUri, trust))
        {
            Timeout = timeout,
            MaxResponseContentBufferSize = MaxResponseBytes,
        };
        try
        {
            using var response = await client.SendAsync(request, cancellationToken);
            var body = await response.Content.ReadAsByteArrayAsync(cancellationToken);
            return new FeedbackResponse(response.StatusCode, Encoding.UTF8.GetString(body), ReadDelay(response));
        }
        catch (OperationCanceledException expired) when (!cancellationToken.IsCancellationRequested)
        {
            throw new DeliveryException("the receiver did not respond in time", expired);
        }
        catch (HttpRequestException failure)
        {
            throw new DeliveryException(Describe(failure.HttpRequestError), failure);
        }
    }

    private static SocketsHttpHandler CreateHandler(Uri url, ServerTrust? trust) =>
        HttpHandlers.Create(ProxyEnvironment.ForGit(url, Environment.GetEnvironmentVariable), trust?.ToOptions());

    /// <summary>The exception's own message is not used, because it names the host of a secret URL.</summary>
    private static string Describe(HttpRequestError error) =>
        error switch
        {
            HttpRequestError.NameResolutionError => "the host name was not found; check the URL",
            HttpRequestError.SecureConnectionError =>
                "the TLS handshake failed; check the receiver's certificate and the trusted CAs",
            HttpRequestError.ConfigurationLimitExceeded => "the response is too large; check the URL",
            _ => $"the request failed ({error}); check host, port, network policy and proxy",
        };

    private TimeSpan? ReadDelay(HttpResponseMessage response)
    {
        if (response.Headers.RetryAfter is { } retryAfter)
            return retryAfter.Delta ?? retryAfter.Date - time.GetUtcNow();
        // GitHub reports the end of its primary rate limit in these headers.
        var reset = ReadHeader(response, "x-ratelimit-reset");
        if (
            ReadHeader(response, "x-ratelimit-remaining") == "0"
            && uint.TryParse(reset, CultureInfo.InvariantCulture, out var seconds)
        )
            return DateTimeOffset.FromUnixTimeSeconds(seconds) - time.GetUtcNow();
        return null;
    }

    private static string? ReadHeader(HttpResponseMessage response, string name) =>
        response.Headers.TryGetValues(name, out var values) ? values.FirstOrDefault() : null;
}
