using System.Net.Http.Headers;
using k8s.Authentication;
using k8s.Exceptions;
using k8s.KubeConfigModels;

namespace GitOpsKafka.Clients.Kubernetes.Access;

/// <summary>
/// Loads the credential of a kubeconfig user, and caches it until it expires or is rejected. Thread-safe.
/// </summary>
internal sealed class CredentialSource : IDisposable
{
    // The kubelet replaces a projected token at least two minutes before it expires.
    private static readonly TimeSpan FileReloadInterval = TimeSpan.FromMinutes(1);

    private readonly KubeconfigFile.UserSection _user;
    private readonly TimeProvider _time;
    private readonly ExecPlugin? _plugin;
    private readonly OidcTokenProvider? _oidc;
    private readonly SemaphoreSlim _loading = new(1);
    private volatile ClientCredential? _cached;
    private string? _token;

    /// <exception cref="KubeConfigException">The user is invalid, or one of its files cannot be read.</exception>
    public CredentialSource(ApiServerTarget target, TimeProvider time)
    {
        _user = target.User;
        _time = time;
        _token = _user.Token;
        if (_user.AuthProvider is { } provider)
            (_token, _oidc) = ReadAuthProvider(provider);
        var fixedCredential = LoadFromFiles();
        // As in kubectl, any other credential takes precedence over the plugin.
        if (
            _user.ExternalExecution is KubeconfigFile.ExecSection exec
            && fixedCredential is { Authorization: null, CertificatePem: null }
        )
            _plugin = new ExecPlugin(exec, target, time);
        else if (_oidc is null)
            _cached = fixedCredential;
    }

    /// <param name="rejected">A credential that the server rejected with 401, and that must be loaded again.</param>
    /// <exception cref="KubeConfigException">The credential cannot be loaded.</exception>
    public async ValueTask<ClientCredential> GetAsync(ClientCredential? rejected, CancellationToken cancellationToken)
    {
        if (UsableCredential(rejected) is { } cached)
            return cached;
        await _loading.WaitAsync(cancellationToken);
        try
        {
            return UsableCredential(rejected) ?? (_cached = await LoadAsync(cancellationToken));
        }
        finally
        {
            _loading.Release();
        }
    }

    public void Dispose() => _loading.Dispose();

    private ClientCredential? UsableCredential(ClientCredential? rejected) =>
        _cached is { } cached && !ReferenceEquals(cached, rejected) && _time.GetUtcNow() < cached.Expiry
            ? cached
            : null;

    private async Task<ClientCredential> LoadAsync(CancellationToken cancellationToken)
    {
        if (_plugin is not null)
            return await _plugin.RunAsync(cancellationToken);
        if (_oidc is null)
            return LoadFromFiles();
        // The provider tracks the expiry of its token itself.
        var header = await _oidc.GetAuthenticationHeaderAsync(cancellationToken).WaitAsync(cancellationToken);
        return LoadFromFiles() with { Authorization = header, Expiry = _time.GetUtcNow() };
    }

    private ClientCredential LoadFromFiles()
    {
        var certificate = ApiServerTarget.ReadPem(
            "client-certificate",
            _user.ClientCertificateData,
            _user.ClientCertificate
        );
        var key = certificate is null
            ? null
            : ApiServerTarget.ReadPem("client-key", _user.ClientKeyData, _user.ClientKey);
        if (certificate is not null && key is null)
            throw new KubeConfigException("the user has a client certificate, but no client-key or client-key-data");
        ReloadToken();
        var authorization = ClientCredential.Bearer(_token);
        if (authorization is null && !string.IsNullOrEmpty(_user.UserName))
        {
            var login = Encoding.UTF8.GetBytes($"{_user.UserName}:{_user.Password}");
            authorization = new AuthenticationHeaderValue("Basic", Convert.ToBase64String(login));
        }

        return new ClientCredential(authorization, certificate, key)
        {
            Expiry = _time.GetUtcNow() + FileReloadInterval,
        };
    }

    private void ReloadToken()
    {
        if (_user.TokenFile is not { } path)
            return;
        try
        {
            var token = File.ReadAllText(path).Trim();
            _token = token.Length > 0 ? token : throw new IOException($"{path} is empty");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // While the file is being replaced, the previous token stays in use.
            if (string.IsNullOrEmpty(_token))
                throw new KubeConfigException($"tokenFile cannot be read: {failure.Message}", failure);
        }
    }

    private static (string? Token, OidcTokenProvider? Provider) ReadAuthProvider(AuthProvider provider)
    {
        string? Setting(string name) => provider.Config?.GetValueOrDefault(name);

        if (provider.Name != "oidc")
        {
            throw new KubeConfigException(
                $"auth-provider \"{provider.Name}\" is not supported; use the exec plugin of your cloud provider"
            );
        }

        if (Setting("refresh-token") is not { } refresh || Setting("idp-issuer-url") is not { } issuer)
            return (Setting("id-token"), null);
        if (Uri.TryCreate(issuer, UriKind.Absolute, out var url) && url is { Scheme: "http", IsLoopback: false })
            throw new KubeConfigException(
                "idp-issuer-url would get the refresh token without TLS; use an https:// URL"
            );
        return (
            null,
            new OidcTokenProvider(Setting("client-id"), Setting("client-secret"), issuer, Setting("id-token"), refresh)
        );
    }
}
