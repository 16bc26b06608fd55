using System.Diagnostics.CodeAnalysis;
using System.Net;
using System.Net.Http.Headers;
using System.Security.Authentication;
using GitOpsKafka.Clients.Git;
using GitOpsKafka.Clients.Network;

namespace GitOpsKafka.Reconciler.Git.Fetching;

/// <summary>
/// A connection to git-upload-pack over HTTP. Not thread-safe. See https://git-scm.com/docs/http-protocol.
/// </summary>
internal sealed class HttpRemote : IGitRemote
{
    private const string Service = "git-upload-pack";

    private readonly GitAccess _access;
    private readonly HttpClient _client;
    private HttpResponseMessage? _response;
    private Stream _body = Stream.Null;

    // One connection for each poll: polls are rare, and a rotated CA or address takes effect immediately.
    public HttpRemote(GitAccess access)
    {
        _access = access;
        _client = new HttpClient(CreateHandler(access)) { Timeout = Timeout.InfiniteTimeSpan };
    }

    public void Open(CancellationToken cancellationToken) =>
        Exchange(CreateRequest(HttpMethod.Get, $"info/refs?service={Service}"), "advertisement", cancellationToken);

    public void Send(byte[] request, CancellationToken cancellationToken)
    {
        var message = CreateRequest(HttpMethod.Post, Service);
        message.Content = new ByteArrayContent(request);
        message.Content.Headers.ContentType = new MediaTypeHeaderValue($"application/x-{Service}-request");
        Exchange(message, "result", cancellationToken);
    }

    public ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken) =>
        _body.ReadAsync(buffer, cancellationToken);

    public void Dispose()
    {
        _body.Dispose();
        _response?.Dispose();
        _client.Dispose();
    }

    [SuppressMessage("Usage", "VSTHRD002", Justification = "The Git thread has no synchronization context.")]
    private void Exchange(HttpRequestMessage request, string expected, CancellationToken cancellationToken)
    {
        try
        {
            // A response that is read to its end frees the connection for the next request.
            ReadAsync(new byte[1], cancellationToken).AsTask().GetAwaiter().GetResult();
            _response?.Dispose();
            _response = _client.Send(request, HttpCompletionOption.ResponseHeadersRead, cancellationToken);
            EnsureGitResponse($"application/x-{Service}-{expected}", _response);
            _body = _response.Content.ReadAsStream(cancellationToken);
        }
        catch (HttpRequestException failure)
            when (failure.HttpRequestError is HttpRequestError.SecureConnectionError
                || failure.InnerException is AuthenticationException
            )
        {
            throw new DesiredSourceException(
                GitReason.CertificateInvalid,
                $"{_access.Url.Text}: the server's certificate is not trusted: "
                    + $"{failure.InnerException?.Message ?? failure.Message}: "
                    + "add its CA to CaFile or to spec.trustedCertificates of the GitSource, or fix the certificate",
                failure
            );
        }
    }

    private static SocketsHttpHandler CreateHandler(GitAccess access)
    {
        var proxy = ProxyEnvironment.ForGit(new Uri(access.Url.Text), Environment.GetEnvironmentVariable);
        var handler = HttpHandlers.Create(proxy, access.Trust?.ToOptions());
        handler.AutomaticDecompression = DecompressionMethods.GZip;
        return handler;
    }

    private HttpRequestMessage CreateRequest(HttpMethod method, string path)
    {
        var request = new HttpRequestMessage(method, $"{_access.Url.Text.TrimEnd('/')}/{path}");
        request.Headers.TryAddWithoutValidation("User-Agent", "git/2.0 (gitopskafka)");
        if (_access.Url.Transport is GitTransport.Https)
            request.Headers.Authorization = _access.Credentials?.ToHeader(_access.Url);
        return request;
    }

    private void EnsureGitResponse(string mediaType, HttpResponseMessage response)
    {
        var url = _access.Url.Text;
        var status = (int)response.StatusCode;
        if (status is 401 or 403)
            throw new DesiredSourceException(
                GitReason.AuthenticationFailed,
                $"{url}: authentication failed (HTTP {status}): "
                    + $"{(_access.Credentials is null ? "set TokenFile, or Username and PasswordFile, or spec.credentials of the GitSource" : "check that the credentials are valid and have read access to the repository")}"
            );
        if (status is 404 or 410)
            throw new DesiredSourceException(
                GitReason.RepositoryNotFound,
                $"{url}: the repository was not found (HTTP {status}): "
                    + "check "
                    + $"Url{(_access.Credentials is null ? ", and set credentials if the repository is private" : " and the permissions of the credentials")}"
            );
        if (status is >= 300 and < 400)
            throw new DesiredSourceException(
                GitReason.RepositoryMoved,
                $"{url}: the repository has moved to {RedirectTarget(response)}: set Url to the new location"
            );
        if (status != 200)
            throw new DesiredSourceException(
                GitReason.Unreachable,
                $"{url}: the server returned HTTP {status}: the request will be retried; "
                    + "check the server if this persists"
            );
        if (response.Content.Headers.ContentType?.MediaType != mediaType)
            throw new DesiredSourceException(
                GitReason.RepositoryNotFound,
                $"{url}: the response is not from a Git server: check Url"
            );
    }

    private static string RedirectTarget(HttpResponseMessage response)
    {
        var target = GitUrl.Strip(response.Headers.Location?.ToString() ?? "an unspecified location");
        return target.EndsWith("/info/refs", StringComparison.Ordinal) ? target[..^"/info/refs".Length] : target;
    }
}
