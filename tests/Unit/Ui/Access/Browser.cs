using System.Net;

namespace GitOpsKafka.Tests.Unit.Ui.Access;

/// <summary>
/// A client with a cookie jar. It sends the requests for the public URL to the current replica over plain HTTP, as a
/// proxy that terminates TLS does.
/// </summary>
internal sealed class Browser(HostedConsole console) : IDisposable
{
    private static readonly Uri Origin = new(HostedConsole.Url);

    private readonly CookieContainer _cookies = new();
    private readonly HttpClient _issuer = console.Issuer.Ca.CreateHttpClient(followsRedirects: false);
    private readonly HttpClient _proxy = new(
        new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            UseCookies = false,
            UseProxy = false,
        }
    );

    /// <summary>The headers to add to each request for the console.</summary>
    public Dictionary<string, string> Headers { get; } = new(StringComparer.Ordinal);

    /// <summary>The cookie of the session, and its chunks.</summary>
    public List<Cookie> SessionCookies =>
        [.. _cookies.GetCookies(Origin).Where(cookie => cookie.Name.Contains("session", StringComparison.Ordinal))];

    /// <summary>The <c>Set-Cookie</c> headers of all responses.</summary>
    public List<string> SetCookies { get; } = [];

    /// <summary>Follows redirects, including those of the login.</summary>
    /// <param name="stopAt">A path that is not requested. The result is then the redirect to it.</param>
    public async Task<Reply> NavigateAsync(string url, string? stopAt = null)
    {
        var reply = await SendAsync(url);
        for (var redirects = 0; reply.Location is { } next && next.AbsolutePath != stopAt; redirects++)
        {
            Assert.True(redirects < 10, $"Too many redirects\n{console.Log}");
            reply = await SendAsync(next.AbsoluteUri);
        }

        return reply;
    }

    /// <summary>Sends one request and reads its whole response.</summary>
    public async Task<Reply> SendAsync(string url, HttpMethod? method = null)
    {
        var target = new Uri(Origin, url);
        using var response = await OpenAsync(url, method);
        var location = response.Headers.Location is { } next ? new Uri(target, next) : null;
        var body = await response.Content.ReadAsStringAsync().WaitAsync(HostedConsole.Deadline);
        return new Reply(target, response.StatusCode, location, response.Headers.ToString(), body);
    }

    /// <summary>Sends one request and returns when its headers have arrived.</summary>
    public async Task<HttpResponseMessage> OpenAsync(string url, HttpMethod? method = null)
    {
        var target = new Uri(Origin, url);
        if (target.Authority != Origin.Authority)
        {
            Assert.StartsWith($"{console.Issuer.Url}/", target.AbsoluteUri, StringComparison.Ordinal);
            return await _issuer.GetAsync(target);
        }

        using var request = new HttpRequestMessage(
            method ?? HttpMethod.Get,
            $"http://{console.Replica.Port.Address}{target.PathAndQuery}"
        );
        foreach (var (name, value) in Headers)
            request.Headers.TryAddWithoutValidation(name, value);
        if (_cookies.GetCookieHeader(target) is { Length: > 0 } cookies)
            request.Headers.Add("Cookie", cookies);
        var response = await _proxy.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        foreach (var cookie in response.Headers.TryGetValues("Set-Cookie", out var values) ? values : [])
        {
            SetCookies.Add(cookie);
            _cookies.SetCookies(target, cookie);
        }

        return response;
    }

    public void Dispose()
    {
        _issuer.Dispose();
        _proxy.Dispose();
    }

    /// <param name="Location">The absolute target of a redirect; null for other responses.</param>
    public sealed record Reply(Uri Url, HttpStatusCode Status, Uri? Location, string Headers, string Body);
}
