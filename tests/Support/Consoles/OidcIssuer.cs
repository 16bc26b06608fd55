using System.Buffers.Text;
using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.TestCluster;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Support.Consoles;

/// <summary>
/// An OIDC provider with a private CA, which signs in <see cref="User"/> without a form. It requires PKCE and the client
/// secret, and accepts each code once.
/// </summary>
internal sealed class OidcIssuer : IAsyncDisposable
{
    public const string ClientId = "console";

    private readonly ECDsa _key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
    private readonly ConcurrentDictionary<string, Authorization> _codes = new(StringComparer.Ordinal);
    private readonly TimeProvider _time;
    private readonly X509Certificate2 _certificate;
    private readonly WebApplication _server;

    private OidcIssuer(TimeProvider time, string host)
    {
        _time = time;
        _certificate = Ca.IssueServerCertificate(host);
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.Services.AddRoutingCore();
        builder
            .WebHost.UseKestrelCore()
            .UseKestrelHttpsConfiguration()
            .ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Parse(host), 0, port => port.UseHttps(_certificate)));
        _server = builder.Build();
        _server.MapGet("/.well-known/openid-configuration", context => WriteAsync(context, DescribeProvider()));
        _server.MapGet("/keys", context => WriteAsync(context, DescribeKeys()));
        _server.MapGet("/authorize", AuthorizeAsync);
        _server.MapPost("/token", RedeemAsync);
    }

    public CertificateAuthority Ca { get; } = new("gitopskafka test issuer");

    public string Url => _server.Urls.Single();

    /// <summary>Empty for a public client.</summary>
    public string ClientSecret { get; set; } = "client-secret-of-the-console";

    /// <summary>Whether the client must send its credentials in the Authorization header instead of the form.</summary>
    public bool RequiresBasic { get; set; }

    /// <summary>The methods for client authentication that the discovery document lists.</summary>
    public string[] AuthMethods { get; set; } = [];

    /// <summary>The claims of the following logins. They replace the standard claims of the same name.</summary>
    public JsonObject User { get; set; } = Claims("ada@example.com");

    /// <summary>Changes the ID token that the token endpoint returns.</summary>
    public Func<string, string> RewriteToken { get; set; } = token => token;

    public TimeSpan TokenLifetime { get; } = TimeSpan.FromHours(1);

    /// <summary>The tokens and authorization codes so far, none of which may appear in a log.</summary>
    public ConcurrentQueue<string> Issued { get; } = new();

    /// <param name="host">The address to listen on. Pods need that of the test cluster's bridge.</param>
    public static async Task<OidcIssuer> StartAsync(TimeProvider time, string host = LoopbackPort.Host)
    {
        var issuer = new OidcIssuer(time, host);
        await issuer._server.StartAsync(CancellationToken.None);
        return issuer;
    }

    public static JsonObject Claims(string email, params IEnumerable<string> groups) =>
        new()
        {
            ["email"] = email,
            ["email_verified"] = true,
            ["groups"] = new JsonArray([.. groups.Select(group => JsonValue.Create(group))]),
        };

    /// <summary>Returns the token with the algorithm <c>none</c> and no signature.</summary>
    public static string WithoutSignature(string token) => $"{Encode("""{"alg":"none"}""")}.{token.Split('.')[1]}.";

    /// <param name="key">Null for the key that the issuer publishes.</param>
    public string CreateToken(JsonObject claims, string? nonce = null, ECDsa? key = null)
    {
        var now = _time.GetUtcNow();
        var payload = new JsonObject
        {
            ["iss"] = Url,
            ["aud"] = ClientId,
            ["sub"] = "subject-1",
            ["iat"] = now.ToUnixTimeSeconds(),
            ["exp"] = (now + TokenLifetime).ToUnixTimeSeconds(),
        };
        if (nonce is not null)
            payload["nonce"] = nonce;
        foreach (var (name, value) in claims)
            payload[name] = value?.DeepClone();
        var content = $"{Encode("""{"alg":"ES256","kid":"first","typ":"JWT"}""")}.{Encode(payload.ToJsonString())}";
        var signature = (key ?? _key).SignData(Encoding.ASCII.GetBytes(content), HashAlgorithmName.SHA256);
        var token = $"{content}.{Base64Url.EncodeToString(signature)}";
        Issued.Enqueue(token);
        return token;
    }

    public async ValueTask DisposeAsync()
    {
        await _server.StopAsync(CancellationToken.None);
        await _server.DisposeAsync();
        _certificate.Dispose();
        _key.Dispose();
        Ca.Dispose();
    }

    private JsonObject DescribeProvider() =>
        new()
        {
            ["issuer"] = Url,
            ["authorization_endpoint"] = $"{Url}/authorize",
            ["token_endpoint"] = $"{Url}/token",
            ["jwks_uri"] = $"{Url}/keys",
            ["token_endpoint_auth_methods_supported"] = JsonSerializer.SerializeToNode(AuthMethods),
        };

    private JsonObject DescribeKeys()
    {
        var point = _key.ExportParameters(includePrivateParameters: false).Q;
        var key = new JsonObject
        {
            ["kty"] = "EC",
            ["use"] = "sig",
            ["kid"] = "first",
            ["crv"] = "P-256",
            ["x"] = Base64Url.EncodeToString(point.X),
            ["y"] = Base64Url.EncodeToString(point.Y),
        };
        return new JsonObject { ["keys"] = new JsonArray(key) };
    }

    private Task AuthorizeAsync(HttpContext context)
    {
        var query = context.Request.Query;
        if (
            query["client_id"] != ClientId
            || query["response_type"] != "code"
            || query["code_challenge_method"] != "S256"
        )
            return RejectAsync(context, "invalid_request");
        var code = RandomNumberGenerator.GetHexString(32);
        Issued.Enqueue(code);
        var authorization = new Authorization(query["redirect_uri"]!, query["code_challenge"]!, query["nonce"], User);
        _codes[code] = authorization;
        var callback = QueryHelpers.AddQueryString(authorization.RedirectUri, "code", code);
        context.Response.Redirect(QueryHelpers.AddQueryString(callback, "state", query["state"]!));
        return Task.CompletedTask;
    }

    private async Task RedeemAsync(HttpContext context)
    {
        var form = await context.Request.ReadFormAsync(context.RequestAborted);
        var challenge = Base64Url.EncodeToString(
            SHA256.HashData(Encoding.ASCII.GetBytes(form["code_verifier"].ToString()))
        );
        if (!IsClient(context.Request, form))
        {
            await RejectAsync(context, "invalid_client");
            return;
        }

        if (
            !_codes.TryRemove(form["code"].ToString(), out var authorization)
            || authorization.Challenge != challenge
            || authorization.RedirectUri != form["redirect_uri"]
        )
        {
            await RejectAsync(context, "invalid_grant");
            return;
        }

        var accessToken = RandomNumberGenerator.GetHexString(32);
        Issued.Enqueue(accessToken);
        var tokens = new JsonObject
        {
            ["token_type"] = "Bearer",
            ["access_token"] = accessToken,
            ["id_token"] = RewriteToken(CreateToken(authorization.User, authorization.Nonce)),
        };
        await WriteAsync(context, tokens);
    }

    private bool IsClient(HttpRequest request, IFormCollection form)
    {
        var header = request.Headers.Authorization.ToString();
        if (!RequiresBasic)
            return header == "" && form["client_id"] == ClientId && form["client_secret"].ToString() == ClientSecret;
        if (!header.StartsWith("Basic ", StringComparison.Ordinal) || form.ContainsKey("client_secret"))
            return false;
        var login = Encoding.UTF8.GetString(Convert.FromBase64String(header["Basic ".Length..]));
        return login.Split(':').Select(WebUtility.UrlDecode).SequenceEqual([ClientId, ClientSecret]);
    }

    private static Task RejectAsync(HttpContext context, string error)
    {
        context.Response.StatusCode = StatusCodes.Status400BadRequest;
        return WriteAsync(context, new JsonObject { ["error"] = error });
    }

    private static Task WriteAsync(HttpContext context, JsonObject document)
    {
        context.Response.ContentType = "application/json";
        return context.Response.WriteAsync(document.ToJsonString(), context.RequestAborted);
    }

    private static string Encode(string json) => Base64Url.EncodeToString(Encoding.UTF8.GetBytes(json));

    private sealed record Authorization(string RedirectUri, string Challenge, string? Nonce, JsonObject User);
}
