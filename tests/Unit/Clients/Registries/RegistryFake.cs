using System.Net;

namespace GitOpsKafka.Tests.Unit.Clients.Registries;

/// <summary>
/// An HTTP handler that sends the responses that the test supplies and records the writes. Not thread-safe.
/// </summary>
internal sealed class RegistryFake : HttpMessageHandler
{
    /// <summary>
    /// The responses by method and path, such as <c>GET /subjects</c>. Any other request gets a generic 404 page.
    /// </summary>
    public Dictionary<string, (int Status, string Body)> Responses { get; } = [];

    /// <summary>The requests other than GET, with their bodies.</summary>
    public List<string> Writes { get; } = [];

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        var route = $"{request.Method} {request.RequestUri!.PathAndQuery}";
        if (request.Method != HttpMethod.Get)
            Writes.Add(
                request.Content is null
                    ? route
                    : $"{route} {await request.Content.ReadAsStringAsync(cancellationToken)}"
            );
        var (status, body) = Responses.GetValueOrDefault(route, (404, "<html>404 page not found</html>"));
        return new HttpResponseMessage((HttpStatusCode)status) { Content = new StringContent(body) };
    }
}
