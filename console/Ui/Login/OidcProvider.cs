using GitOpsKafka.Clients.Network;
using Microsoft.Extensions.Options;
using Microsoft.IdentityModel.Protocols;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;
using Microsoft.IdentityModel.Tokens;

namespace GitOpsKafka.Ui.Login;

/// <summary>
/// The connection to the OIDC provider and the rules for its tokens, which browser logins and bearer tokens share. It
/// sends no request until the first login, so the console starts while the provider is unavailable. Thread-safe.
/// </summary>
internal sealed class OidcProvider : IDisposable
{
    private const int MaxResponseBytes = 1 << 20;

    /// <summary>How far the provider's clock may be ahead. It does not extend the lifetime of a token.</summary>
    private static readonly TimeSpan ClockSkew = TimeSpan.FromMinutes(1);

    /// <summary>Only asymmetric algorithms, because everyone who knows the client secret could compute an HMAC.</summary>
    private static readonly string[] Algorithms =
    [
        SecurityAlgorithms.RsaSha256,
        SecurityAlgorithms.RsaSha384,
        SecurityAlgorithms.RsaSha512,
        SecurityAlgorithms.RsaSsaPssSha256,
        SecurityAlgorithms.RsaSsaPssSha384,
        SecurityAlgorithms.RsaSsaPssSha512,
        SecurityAlgorithms.EcdsaSha256,
        SecurityAlgorithms.EcdsaSha384,
        SecurityAlgorithms.EcdsaSha512,
    ];

    private readonly OidcOptions _options;
    private readonly TimeProvider _time;

    public OidcProvider(IOptions<OidcOptions> options, TimeProvider time)
    {
        _options = options.Value;
        _time = time;
        Http = new HttpClient(
            new ClientSecretHandler(UsesBasicAsync) { InnerHandler = CreateHandler(_options.CaCertificate) }
        )
        {
            Timeout = TimeSpan.FromSeconds(15),
            MaxResponseContentBufferSize = MaxResponseBytes,
        };
        Metadata = new ConfigurationManager<OpenIdConnectConfiguration>(
            $"{_options.IssuerUrl.TrimEnd('/')}/.well-known/openid-configuration",
            new OpenIdConnectConfigurationRetriever(),
            new HttpDocumentRetriever(Http)
        )
        {
            // A key that the provider has withdrawn must not stay valid.
            UseLastKnownGoodConfiguration = false,
            AutomaticRefreshInterval = TimeSpan.FromHours(1),
            RefreshInterval = TimeSpan.FromSeconds(10),
        };
    }

    public HttpClient Http { get; }

    /// <summary>The cached endpoints and signing keys. A token with an unknown key triggers a refresh.</summary>
    public ConfigurationManager<OpenIdConnectConfiguration> Metadata { get; }

    public static bool IsAcceptedAlgorithm(string algorithm) => Algorithms.Contains(algorithm, StringComparer.Ordinal);

    public TokenValidationParameters CreateValidation() =>
        new()
        {
            ValidIssuer = _options.IssuerUrl,
            ValidAudience = _options.ClientId,
            IgnoreTrailingSlashWhenValidatingAudience = false,
            ValidAlgorithms = Algorithms,
            LifetimeValidator = (notBefore, expires, _, _) => IsCurrent(notBefore, expires),
        };

    public void Dispose() => Http.Dispose();

    private async Task<bool> UsesBasicAsync(CancellationToken cancellationToken)
    {
        if (!string.IsNullOrEmpty(_options.ClientAuthMethod))
            return _options.ClientAuthMethod == ClientSecretHandler.Basic;
        var supported = (await Metadata.GetConfigurationAsync(cancellationToken)).TokenEndpointAuthMethodsSupported;
        return supported.Contains(ClientSecretHandler.Basic) && !supported.Contains(ClientSecretHandler.Post);
    }

    private bool IsCurrent(DateTime? notBefore, DateTime? expires)
    {
        var now = _time.GetUtcNow().UtcDateTime;
        return expires > now && (notBefore is null || notBefore <= now + ClockSkew);
    }

    private static SocketsHttpHandler CreateHandler(string? caCertificate) =>
        HttpHandlers.Create(
            HttpClient.DefaultProxy,
            string.IsNullOrEmpty(caCertificate)
                ? null
                : TrustAnchors.CreateOptions(PemCertificates.Parse(caCertificate))
        );
}
