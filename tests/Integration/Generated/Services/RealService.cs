using System.Net;
using System.Net.Http.Json;
using GitOpsKafka.Tests.Integration.ExternalServices;

namespace GitOpsKafka.Tests.Integration.Generated.Services;

/// <summary>
/// A real server with a REST API. The product reaches it through a gateway that records the writes, and the test
/// reaches it directly.
/// </summary>
internal abstract class RealService : IRealServer, IAsyncDisposable
{
    private readonly ConcurrentQueue<ServerWrite> _writes = new();
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });
    private IAsyncDisposable? _server;
    private ApiGateway? _gateway;

    public abstract string Prefix { get; }

    /// <summary>The URL for the product.</summary>
    public Uri Url => _gateway!.Url;

    /// <summary>Replaces the content of the server with that with which a history begins.</summary>
    public abstract Task ResetAsync();

    public IEnumerable<ServerWrite> ReadWrites() => _writes;

    public abstract Task<Dictionary<string, JsonNode>> ReadObjectsAsync();

    public async ValueTask DisposeAsync()
    {
        foreach (var server in new[] { _gateway, _server })
        {
            if (server is not null)
                await server.DisposeAsync();
        }

        _http.Dispose();
    }

    /// <summary>Takes ownership of a server that is starting.</summary>
    protected async Task ServeAsync(IAsyncDisposable server, Uri url)
    {
        (_server, _http.BaseAddress) = (server, url);
        _gateway = await ApiGateway.StartAsync(ca: null);
        _gateway.Backend = url;
        _gateway.Succeeded = (request, response) =>
        {
            var path = request.Target.Split('?')[0].Split('/', StringSplitOptions.RemoveEmptyEntries);
            if (ToWrite(request.Method, Array.ConvertAll(path, Uri.UnescapeDataString), response) is { } write)
                _writes.Enqueue(write);
        };
    }

    /// <summary>Returns the write that a successful request has made, or null if it only read.</summary>
    protected abstract ServerWrite? ToWrite(string method, string[] path, byte[] response);

    protected static ServerWrite Write(string target, string verb, string detail) =>
        new(TimeProvider.System.GetUtcNow(), target, verb, detail);

    /// <returns>The response; null if it is empty or the object does not exist.</returns>
    protected async Task<JsonNode?> SendAsync(HttpMethod method, string path, object? body = null)
    {
        using var request = new HttpRequestMessage(method, new Uri(path, UriKind.Relative));
        request.Content = body is null ? null : JsonContent.Create(body);
        using var response = await _http.SendAsync(request);
        if (response.StatusCode == HttpStatusCode.NotFound)
            return null;
        var text = await response.Content.ReadAsStringAsync();
        Assert.True(response.IsSuccessStatusCode, $"{method} {path}: {text}");
        return text.Length == 0 ? null : JsonNode.Parse(text);
    }

    protected Task<JsonNode?> GetAsync(string path) => SendAsync(HttpMethod.Get, path);

    /// <summary>Returns a list of names or numbers, which is empty if its owner does not exist.</summary>
    protected async Task<List<string>> ListAsync(string path) =>
        [.. (await GetAsync(path))?.AsArray().Select(item => item!.ToString()) ?? []];
}
