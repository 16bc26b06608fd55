using GitOpsKafka.Adapters.Kubernetes.Access;

namespace GitOpsKafka.Adapters.Kubernetes;

/// <summary>
/// Sends HTTP requests to one API server with its address, proxy, TLS and impersonation. Thread-safe.
/// </summary>
internal sealed class KubernetesConnection(ApiServerTarget target) : IDisposable
{
    private static readonly string UserAgent =
        $"gitopskafka/{typeof(KubernetesConnection).Assembly.GetName().Version?.ToString(3)}";

    private readonly Lock _gate = new();
    private string? _certificatePem;
    private HttpMessageInvoker? _client;
    private HttpMessageInvoker? _previousClient;

    /// <summary>Sends a request whose path is relative to the server. Completes with the response headers.</summary>
    /// <exception cref="k8s.Exceptions.KubeConfigException">A certificate or key is invalid.</exception>
    public Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        ClientCredential credential,
        CancellationToken cancellationToken
    )
    {
        request.RequestUri = new Uri(target.Server, request.RequestUri!);
        request.Headers.TryAddWithoutValidation("User-Agent", UserAgent);
        request.Headers.Authorization = credential.Authorization;
        // .NET takes the name for SNI and for certificate validation from this header.
        if (!string.IsNullOrEmpty(target.Cluster.TlsServerName))
            request.Headers.Host = target.Cluster.TlsServerName;
        Impersonate(request, target.User);
        return ClientFor(credential).SendAsync(request, cancellationToken);
    }

    public void Dispose()
    {
        lock (_gate)
        {
            _previousClient?.Dispose();
            _client?.Dispose();
        }
    }

    private static void Impersonate(HttpRequestMessage request, KubeconfigFile.UserSection user)
    {
        if (!string.IsNullOrEmpty(user.As))
            request.Headers.Add("Impersonate-User", user.As);
        if (!string.IsNullOrEmpty(user.AsUid))
            request.Headers.Add("Impersonate-Uid", user.AsUid);
        AddLines(request, "Impersonate-Group", user.AsGroups);
        foreach (var (key, values) in user.AsUserExtra ?? [])
            AddLines(request, "Impersonate-Extra-" + Uri.EscapeDataString(key), values);
    }

    /// <summary>The API server expects one header line for each value, but .NET joins the values with commas.</summary>
    private static void AddLines(HttpRequestMessage request, string name, List<string>? values)
    {
        if (values is { Count: > 1 })
        {
            throw new k8s.Exceptions.KubeConfigException(
                $"impersonation with several values for {name} is not supported; keep one in as-groups or as-user-extra"
            );
        }

        if (values is [var value])
            request.Headers.Add(name, value);
    }

    /// <summary>
    /// A client certificate belongs to a connection, so a new certificate needs a new connection pool.
    /// </summary>
    private HttpMessageInvoker ClientFor(ClientCredential credential)
    {
        lock (_gate)
        {
            if (_client is not null && _certificatePem == credential.CertificatePem)
                return _client;
            var client = new HttpMessageInvoker(CreateHandler(credential));
            // The previous pool is kept until the next rotation, because a request may be about to use it.
            _previousClient?.Dispose();
            _previousClient = _client;
            _certificatePem = credential.CertificatePem;
            return _client = client;
        }
    }

    private SocketsHttpHandler CreateHandler(ClientCredential credential) =>
        new()
        {
            SslOptions = ApiServerTls.Create(target, credential),
            Proxy = target.Proxy,
            UseProxy = target.Proxy is not null,
            UseCookies = false,
            ConnectTimeout = TimeSpan.FromSeconds(10),
            EnableMultipleHttp2Connections = true,
            // A watch can be idle for minutes. Pings detect a connection that was lost without a reset.
            KeepAlivePingPolicy = HttpKeepAlivePingPolicy.WithActiveRequests,
            KeepAlivePingDelay = TimeSpan.FromSeconds(30),
            KeepAlivePingTimeout = TimeSpan.FromSeconds(15),
        };
}
