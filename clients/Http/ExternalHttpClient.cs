using System.Net;
using System.Net.Http.Headers;
using GitOpsKafka.Clients.Kafka.Connections;
using GitOpsKafka.Clients.Kafka.Connections.Tokens;
using GitOpsKafka.Clients.Network;
using GitOpsKafka.Core.Connections;

namespace GitOpsKafka.Clients.Http;

/// <summary>
/// Sends requests to a REST API that GitOpsKafka does not run. It adds the credentials, never follows a redirect, and
/// names the cause of a failure. New credentials need a new instance. Thread-safe.
/// </summary>
public sealed class ExternalHttpClient : IDisposable
{
    private const int MaxResponseBytes = 64 << 20;

    private readonly HttpMessageInvoker _invoker;
    private readonly TokenCache? _tokens;

    /// <param name="connect">Opens the TCP connections. Null for the default.</param>
    /// <exception cref="ServerApiException">A certificate, a key or the token is malformed.</exception>
    public ExternalHttpClient(
        ResolvedHttpConnection connection,
        TimeProvider time,
        Func<SocketsHttpConnectionContext, CancellationToken, ValueTask<Stream>>? connect = null
    )
    {
        Connection = connection;
        _tokens = TokenCache.For((connection.Credentials as HttpCredentials.OAuth)?.Client, time);
        try
        {
            ThrowIfTokenIsMalformed(connection.Credentials);
            _invoker = new HttpMessageInvoker(CreateHandler(connection, connect));
        }
        catch (ConnectionException failure)
        {
            throw HttpFailures.Of(connection, failure);
        }
    }

    internal ResolvedHttpConnection Connection { get; }

    public void Dispose() => _invoker.Dispose();

    /// <summary>Sends a request, and reads the whole response.</summary>
    /// <param name="request">Its URL is replaced with the same path and query below the URL of the connection.</param>
    /// <exception cref="ServerApiException">
    /// There is no response from the API, or the server rejected the credentials or denied the request.
    /// </exception>
    internal async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var path = request.RequestUri!.PathAndQuery;
        request.RequestUri = new Uri(Connection.Url.GetLeftPart(UriPartial.Path).TrimEnd('/') + path);
        HttpResponseMessage? response = null;
        try
        {
            var token = _tokens is null ? null : await _tokens.GetAsync(cancellationToken);
            AddHeaders(request.Headers, token);
            response = await _invoker.SendAsync(request, cancellationToken);
            await response.Content.LoadIntoBufferAsync(MaxResponseBytes, cancellationToken);
            if (response.StatusCode == HttpStatusCode.Unauthorized && token is not null)
                _tokens!.Discard(token);

            var body = await response.Content.ReadAsByteArrayAsync(cancellationToken);
            if (HttpFailures.Find(Connection, $"{request.Method} {path}", response, body) is { } failure)
                throw failure;
            var result = response;
            response = null;
            return result;
        }
        catch (Exception failure) when (failure is HttpRequestException or IOException or ConnectionException)
        {
            throw HttpFailures.Of(Connection, failure);
        }
        finally
        {
            response?.Dispose();
        }
    }

    /// <summary>.NET would quote such a token in its exception.</summary>
    private static void ThrowIfTokenIsMalformed(HttpCredentials? credentials)
    {
        if (
            credentials is HttpCredentials.Bearer bearer
            && bearer.Token.Reveal().Any(letter => letter is <= ' ' or > '~')
        )
        {
            throw new ConnectionException(
                ConnectionFailure.InvalidConnection,
                "the token must consist of printable ASCII characters without spaces; omit the word Bearer"
            );
        }
    }

    private static SocketsHttpHandler CreateHandler(
        ResolvedHttpConnection connection,
        Func<SocketsHttpConnectionContext, CancellationToken, ValueTask<Stream>>? connect
    )
    {
        var tls = connection.Tls ?? new TlsSettings();
        var ssl = TlsClientOptions.Create(tls);
        var verifier = new ServerVerifier(tls, ssl, "server", connection.Url.Host);
        ssl.RemoteCertificateValidationCallback = (_, certificate, chain, errors) =>
            verifier.FindProblem(certificate, chain, errors) is { } problem
                ? throw new ConnectionException(ConnectionFailure.CertificateUntrusted, problem)
                : true;

        // A proxy only tunnels HTTPS. With HTTP, a proxy that is configured for Git would receive the credentials.
        var proxy =
            connection.Url.Scheme == Uri.UriSchemeHttps
                ? ProxyEnvironment.ForKubernetes(connection.Url, Environment.GetEnvironmentVariable)
                : null;
        var handler = HttpHandlers.Create(proxy, ssl);
        handler.ConnectCallback = connect;
        handler.ConnectTimeout = TimeSpan.FromSeconds(10);
        handler.MaxConnectionsPerServer = 8;
        return handler;
    }

    private void AddHeaders(HttpRequestHeaders headers, AccessToken? token)
    {
        headers.UserAgent.ParseAdd("GitOpsKafka");
        headers.Accept.ParseAdd("application/json");
        switch (Connection.Credentials)
        {
            case HttpCredentials.Basic basic:
                var pair = Encoding.UTF8.GetBytes($"{basic.User}:{basic.Password.Reveal()}");
                headers.Authorization = new AuthenticationHeaderValue("Basic", Convert.ToBase64String(pair));
                break;
            case HttpCredentials.Bearer bearer:
                headers.Authorization = new AuthenticationHeaderValue("Bearer", bearer.Token.Reveal());
                break;
            case HttpCredentials.OAuth oauth:
                headers.Authorization = new AuthenticationHeaderValue("Bearer", token!.Value.Reveal());
                foreach (var (extension, header) in HttpCredentials.OAuth.ExtensionHeaders)
                {
                    if (oauth.Client.Extensions.Values.TryGetValue(extension, out var value))
                        headers.Add(header, value);
                }
                break;
        }
    }
}
