using System.Net;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Tests.Integration.ExternalServices;

/// <summary>
/// A server on loopback that serves a REST API below a path, as an ingress does, and records the requests.
/// Thread-safe.
/// </summary>
internal sealed class ApiGateway : IAsyncDisposable
{
    private const string Prefix = "/apis/v7";

    private readonly LoopbackPort _port = LoopbackPort.Reserve();
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });
    private readonly ConcurrentQueue<Request> _requests = new();
    private readonly X509Certificate2? _certificate;
    private readonly WebApplication _server;

    private ApiGateway(CertificateAuthority? ca)
    {
        _certificate = ca?.IssueServerCertificate();
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseKestrelHttpsConfiguration();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, _port.Number, listener =>
            {
                if (_certificate is null)
                    return;
                listener.UseHttps(_certificate, https =>
                {
                    https.ClientCertificateMode = ClientCertificateMode.AllowCertificate;
                    https.ClientCertificateValidation = (client, _, _) => client.Issuer == _certificate.Issuer;
                });
            }));
        _server = builder.Build();
        _server.Run(ServeAsync);
    }

    public Uri Url => new($"{(_certificate is null ? "http" : "https")}://{_port.Address}{Prefix}");

    /// <summary>The server that receives the requests. Without one, the response is an empty list.</summary>
    public Uri? Backend { get; set; }

    /// <summary>Returns the response that replaces that of the backend, or null.</summary>
    public Func<Request, IResult?> Intercept { get; set; } = _ => null;

    /// <summary>Receives each request that the backend has responded to with a success, and the response.</summary>
    public Action<Request, byte[]> Succeeded { get; set; } = (_, _) => { };

    public IReadOnlyCollection<Request> Requests => _requests;

    /// <param name="ca">The CA that issues the certificate of the server; null to serve plain HTTP.</param>
    public static async Task<ApiGateway> StartAsync(CertificateAuthority? ca)
    {
        var gateway = new ApiGateway(ca);
        await gateway._server.StartAsync();
        return gateway;
    }

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _http.Dispose();
        _certificate?.Dispose();
        _port.Dispose();
    }

    private Task ServeAsync(HttpContext context)
    {
        var target = context.Features.Get<IHttpRequestFeature>()!.RawTarget;
        if (!target.StartsWith(Prefix, StringComparison.Ordinal))
            return Results.Text("<h1>No such page</h1>", "text/html", statusCode: 404).ExecuteAsync(context);

        var request = new Request(
            context.Request.Method,
            target[Prefix.Length..],
            context.Request.Headers.ToDictionary(
                header => header.Key,
                header => $"{header.Value}",
                StringComparer.OrdinalIgnoreCase
            ),
            context.Connection.ClientCertificate?.Subject
        );
        _requests.Enqueue(request);
        var response = Intercept(request) ?? (Backend is null ? Results.Text("[]", "application/json") : null);
        return response?.ExecuteAsync(context) ?? ForwardAsync(context, request);
    }

    private async Task ForwardAsync(HttpContext context, Request request)
    {
        using var forwarded = new HttpRequestMessage(
            HttpMethod.Parse(request.Method),
            new Uri(Backend!, request.Target.TrimStart('/'))
        );
        if (context.Request.ContentType is { } type)
        {
            using var reader = new StreamReader(context.Request.Body);
            forwarded.Content = new StringContent(
                await reader.ReadToEndAsync(),
                System.Net.Http.Headers.MediaTypeHeaderValue.Parse(type)
            );
        }

        foreach (var (name, value) in request.Headers.Where(header => header.Key is "Authorization" or "Accept"))
            forwarded.Headers.Add(name, value);
        using var response = await _http.SendAsync(forwarded);
        context.Response.StatusCode = (int)response.StatusCode;
        context.Response.ContentType = response.Content.Headers.ContentType?.ToString();
        var body = await response.Content.ReadAsByteArrayAsync();
        if (response.IsSuccessStatusCode)
            Succeeded(request, body);
        if (body.Length > 0)
            await context.Response.Body.WriteAsync(body);
    }

    /// <param name="Target">The path and the query below the URL, as they were sent.</param>
    /// <param name="Client">The subject of the client certificate, or null.</param>
    public sealed record Request(
        string Method,
        string Target,
        IReadOnlyDictionary<string, string> Headers,
        string? Client
    )
    {
        public string? Authorization => Headers.GetValueOrDefault("Authorization");
    }
}
