using GitOpsKafka.Clients.Kubernetes.Access;
using k8s;
using k8s.Exceptions;

namespace GitOpsKafka.Clients.Kubernetes;

/// <summary>
/// Sends raw requests to one API server through KubernetesClient, and adds the proxy and the impersonation that the
/// library lacks. Thread-safe.
/// </summary>
internal sealed class KubernetesConnection(ApiServerTarget target) : IDisposable
{
    private static readonly string UserAgent =
        $"gitopskafka/{typeof(KubernetesConnection).Assembly.GetName().Version?.ToString(3)}";

    private readonly Lock _gate = new();
    private string? _certificatePem;
    private string? _previousCertificatePem;
    private k8s.Kubernetes? _client;
    private k8s.Kubernetes? _previousClient;

    /// <summary>Sends a request whose path is relative to the server. Completes with the response headers.</summary>
    /// <exception cref="KubeConfigException">A certificate or key is invalid.</exception>
    public Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        ClientCredential credential,
        CancellationToken cancellationToken
    )
    {
        var client = ClientFor(credential);
        request.RequestUri = new Uri(client.BaseUri, request.RequestUri!);
        request.Headers.Authorization = credential.Authorization;
        // .NET takes the name for SNI and for certificate validation from this header.
        if (!string.IsNullOrEmpty(target.Cluster.TlsServerName))
            request.Headers.Host = target.Cluster.TlsServerName;
        Impersonate(request, target.User);
        ObjectDisposedException.ThrowIf(client.HttpClient is null, this);
        return client.HttpClient.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancellationToken);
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
        if (!string.IsNullOrEmpty(user.Impersonate))
            request.Headers.Add("Impersonate-User", user.Impersonate);
        if (!string.IsNullOrEmpty(user.ImpersonateUid))
            request.Headers.Add("Impersonate-Uid", user.ImpersonateUid);
        AddLines(request, "Impersonate-Group", [.. user.ImpersonateGroups ?? []]);
        foreach (var (key, values) in user.ImpersonateExtras ?? [])
            AddLines(request, "Impersonate-Extra-" + Uri.EscapeDataString(key), values);
    }

    /// <summary>The API server expects one header line for each value, but .NET joins the values with commas.</summary>
    private static void AddLines(HttpRequestMessage request, string name, List<string>? values)
    {
        if (values is { Count: > 1 })
        {
            throw new KubeConfigException(
                $"impersonation with several values for {name} is not supported; keep one in as-groups or as-user-extra"
            );
        }

        if (values is [var value])
            request.Headers.Add(name, value);
    }

    /// <summary>
    /// A client certificate belongs to a connection, so a new certificate needs a new connection pool.
    /// </summary>
    private k8s.Kubernetes ClientFor(ClientCredential credential)
    {
        lock (_gate)
        {
            if (_client is not null && _certificatePem == credential.CertificatePem)
                return _client;
            // A request that has waited for its turn can still have the previous certificate.
            if (_previousClient is not null && _previousCertificatePem == credential.CertificatePem)
                return _previousClient;
            var client = new k8s.Kubernetes(Configure(credential));
            // The previous pool is kept until the next rotation, because a request may be about to use it.
            _previousClient?.Dispose();
            (_previousClient, _previousCertificatePem) = (_client, _certificatePem);
            _certificatePem = credential.CertificatePem;
            return _client = client;
        }
    }

    private KubernetesClientConfiguration Configure(ClientCredential credential) =>
        new()
        {
            Host = target.Server.AbsoluteUri,
            UserAgent = UserAgent,
            SkipTlsVerify = target.Cluster.SkipTlsVerify,
            FirstMessageHandlerSetup = handler =>
            {
                ApiServerTls.Configure(handler.SslOptions, target, credential);
                handler.Proxy = target.Proxy;
                handler.UseProxy = target.Proxy is not null;
                handler.UseCookies = false;
                handler.ConnectTimeout = TimeSpan.FromSeconds(10);
                // A watch can be idle for minutes. Pings detect a connection that was lost without a reset.
                handler.KeepAlivePingDelay = TimeSpan.FromSeconds(30);
                handler.KeepAlivePingTimeout = TimeSpan.FromSeconds(15);
            },
        };
}
