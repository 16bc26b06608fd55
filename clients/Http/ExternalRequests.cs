namespace GitOpsKafka.Clients.Http;

/// <summary>
/// Lets the clients of registries and of Kafka Connect send through an <see cref="ExternalHttpClient"/>.
/// </summary>
internal static class ExternalRequests
{
    /// <summary>
    /// The base address of such a client. <see cref="ExternalHttpClient"/> replaces it in each request.
    /// </summary>
    public static Uri BaseAddress { get; } = new("http://external.invalid/");

    /// <summary>Creates a client that owns no connection, and so needs no disposal.</summary>
    public static HttpClient CreateClient(HttpSender send, TimeSpan timeout) =>
        new(new ForwardingHandler(send)) { BaseAddress = BaseAddress, Timeout = timeout };

    private sealed class ForwardingHandler(HttpSender send) : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        ) => send(request, cancellationToken);
    }
}
