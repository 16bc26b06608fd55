using System.Buffers.Text;
using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json;
using System.Web;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// An OAuth identity provider over HTTPS, with the client credentials grant and a JWKS endpoint. Its tokens are JWTs
/// whose subject is the client ID. Thread-safe.
/// </summary>
public sealed class TokenIssuer : IAsyncDisposable
{
    /// <summary>The audience of a token whose request names none.</summary>
    public const string Audience = "kafka";

    private const string KeyId = "test";

    private readonly LoopbackPort _port = LoopbackPort.Reserve();
    private readonly RSA _key = RSA.Create(2048);
    private readonly ConcurrentDictionary<string, string> _clients = new(StringComparer.Ordinal);
    private readonly ConcurrentQueue<IReadOnlyDictionary<string, string>> _requests = new();
    private readonly CertificateAuthority _ca;
    private readonly X509Certificate2 _certificate;
    private readonly TcpServer _server;

    /// <summary>Starts the server on an address of this machine.</summary>
    public TokenIssuer(CertificateAuthority ca, string host = LoopbackPort.Host)
    {
        _ca = ca;
        _certificate = ca.IssueServerCertificate(host);
        Issuer = $"https://{host}:{_port}";
        _server = new TcpServer(IPAddress.Parse(host), _port.Number, ServeAsync);
    }

    /// <summary>The <c>iss</c> claim of the tokens.</summary>
    public string Issuer { get; }

    public Uri TokenEndpoint => new($"{Issuer}/token");

    public Uri JwksEndpoint => new($"{Issuer}/jwks");

    /// <summary>The lifetime of new tokens. Default 1 hour.</summary>
    public TimeSpan Lifetime { get; set; } = TimeSpan.FromHours(1);

    /// <summary>Whether clients must send their credentials in the body instead of the header. Default false.</summary>
    public bool RequiresCredentialsInBody { get; set; }

    /// <summary>The form parameters of the token requests, including the rejected ones, in order.</summary>
    public IReadOnlyCollection<IReadOnlyDictionary<string, string>> Requests => _requests;

    /// <summary>Registers a client, or replaces its secret.</summary>
    public void SetClient(string id, string secret) => _clients[id] = secret;

    /// <summary>Signs a token without a request. A negative lifetime gives an expired token.</summary>
    public string CreateToken(string subject, string audience = Audience, TimeSpan? lifetime = null)
    {
        var now = TimeProvider.System.GetUtcNow();
        var expiry = now + (lifetime ?? Lifetime);
        var claims = new
        {
            iss = Issuer,
            sub = subject,
            aud = audience,
            iat = (expiry < now ? expiry.AddMinutes(-1) : now).ToUnixTimeSeconds(),
            exp = expiry.AddMilliseconds(999).ToUnixTimeSeconds(),
        };
        var content = $"{Encode(new { alg = "RS256", typ = "JWT", kid = KeyId })}.{Encode(claims)}";
        lock (_key)
        {
            var bytes = Encoding.ASCII.GetBytes(content);
            var signature = _key.SignData(bytes, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
            return $"{content}.{Base64Url.EncodeToString(signature)}";
        }
    }

    /// <summary>Writes a truststore with the CA, and returns the JVM options that use it and allow both URLs.</summary>
    public IReadOnlyList<string> WriteTrustStore(string path)
    {
        using var ca = X509Certificate2.CreateFromPem(_ca.CertificatePem);
        var length = BitConverter.GetBytes(IPAddress.HostToNetworkOrder(ca.RawData.Length));
        // A JKS file with one trusted certificate. Without a password, Java does not check the digest at its end.
        var header = Convert.FromHexString("FEEDFEED" + "00000002" + "00000001" + "00000002");
        File.WriteAllBytes(
            path,
            [.. header, 0, 2, .. "ca"u8, .. new byte[8], 0, 5, .. "X.509"u8, .. length, .. ca.RawData, .. new byte[20]]
        );
        return
        [
            $"-Djavax.net.ssl.trustStore={path}",
            $"-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls={JwksEndpoint},{TokenEndpoint}",
        ];
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _certificate.Dispose();
        _key.Dispose();
        _port.Dispose();
    }

    private static string Encode(object json) => Base64Url.EncodeToString(JsonSerializer.SerializeToUtf8Bytes(json));

    private async Task ServeAsync(NetworkStream transport, CancellationToken cancellationToken)
    {
        await using var stream = new SslStream(transport);
        try
        {
            var options = new SslServerAuthenticationOptions { ServerCertificate = _certificate };
            await stream.AuthenticateAsServerAsync(options, cancellationToken);
        }
        catch (AuthenticationException)
        {
            return; // The client does not trust the CA, and reports that itself.
        }

        using var reader = new StreamReader(stream, Encoding.ASCII, leaveOpen: true);
        var path = (await reader.ReadLineAsync(cancellationToken))?.Split(' ').ElementAtOrDefault(1);
        var headers = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        while ((await reader.ReadLineAsync(cancellationToken))?.Split(": ", 2) is [var name, var value])
            headers[name] = value;
        var form = new char[int.Parse(headers.GetValueOrDefault("Content-Length", "0"), CultureInfo.InvariantCulture)];
        if (form.Length > 0)
            await reader.ReadBlockAsync(form, cancellationToken);

        var (status, json) = path switch
        {
            "/jwks" => (200, Keys()),
            "/token" => Grant(new string(form), headers.GetValueOrDefault("Authorization")),
            _ => (404, new { }),
        };
        var body = JsonSerializer.Serialize(json);
        var response =
            $"HTTP/1.1 {status} {(HttpStatusCode)status}\r\nContent-Type: application/json\r\n"
            + $"Content-Length: {body.Length}\r\nConnection: close\r\n\r\n{body}";
        await stream.WriteAsync(Encoding.ASCII.GetBytes(response), cancellationToken);
    }

    private object Keys()
    {
        var key = _key.ExportParameters(includePrivateParameters: false);
        var (n, e) = (Base64Url.EncodeToString(key.Modulus), Base64Url.EncodeToString(key.Exponent));
        return new
        {
            keys = new[]
            {
                new
                {
                    kty = "RSA",
                    use = "sig",
                    alg = "RS256",
                    kid = KeyId,
                    n,
                    e,
                },
            },
        };
    }

    private (int Status, object Body) Grant(string body, string? authorization)
    {
        var parsed = HttpUtility.ParseQueryString(body);
        var form = parsed
            .AllKeys.OfType<string>()
            .ToDictionary(key => key, key => parsed[key]!, StringComparer.Ordinal);
        _requests.Enqueue(form);
        string[] login = RequiresCredentialsInBody
            ? [form.GetValueOrDefault("client_id", ""), form.GetValueOrDefault("client_secret", "")]
            : [.. ReadBasic(authorization).Select(part => HttpUtility.UrlDecode(part))];
        if (login is not [var id, var secret] || _clients.GetValueOrDefault(id) != secret)
            return (401, new { error = "invalid_client" });
        if (form.GetValueOrDefault("grant_type") != "client_credentials")
            return (400, new { error = "unsupported_grant_type" });
        var token = CreateToken(id, form.GetValueOrDefault("audience", Audience));
        return (
            200,
            new
            {
                access_token = token,
                token_type = "Bearer",
                expires_in = (int)Lifetime.TotalSeconds,
            }
        );
    }

    private static string[] ReadBasic(string? authorization) =>
        authorization?.Split(' ') is ["Basic", var encoded]
            ? Encoding.UTF8.GetString(Convert.FromBase64String(encoded)).Split(':', 2)
            : [];
}
