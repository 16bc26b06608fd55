using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.Clients.Kubernetes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Unit.Clients.Kubernetes;

/// <summary>
/// An HTTP server on loopback that sends the responses that the test supplies and records the requests.
/// </summary>
internal sealed class ApiServerFake : IAsyncDisposable
{
    private readonly WebApplication _server;
    private readonly string _kubeconfig = Path.GetTempFileName();

    private ApiServerFake(WebApplication server) => _server = server;

    public string Address => _server.Urls.First();

    public ConcurrentQueue<RecordedHttpRequest> Requests { get; } = new();

    /// <param name="certificate">Null to serve plain HTTP.</param>
    public static async Task<ApiServerFake> StartAsync(
        Func<RecordedHttpRequest, HttpResponse, Task> respond,
        X509Certificate2? certificate = null
    )
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls(certificate is null ? "http://127.0.0.1:0" : "https://127.0.0.1:0");
        if (certificate is not null)
            builder
                .WebHost.UseKestrelHttpsConfiguration()
                .ConfigureKestrel(kestrel =>
                    kestrel.ConfigureHttpsDefaults(https => https.ServerCertificate = certificate)
                );
        var server = builder.Build();
        var fake = new ApiServerFake(server);
        server.Run(context => fake.RespondAsync(context, respond));
        await server.StartAsync();
        await File.WriteAllTextAsync(fake._kubeconfig, Kubeconfig(server.Urls.First()));
        return fake;
    }

    /// <summary>
    /// Starts a server that redirects every request to the given path with 307, which preserves the method and body.
    /// </summary>
    public static Task<ApiServerFake> StartRedirectingAsync(string path) =>
        StartAsync(
            (_, response) =>
            {
                response.StatusCode = StatusCodes.Status307TemporaryRedirect;
                response.Headers.Location = path;
                return Task.CompletedTask;
            }
        );

    /// <summary>Starts a server that sends the responses in order and then repeats the last one.</summary>
    public static Task<ApiServerFake> StartAsync(params (int Status, string Body)[] responses)
    {
        var position = -1;
        return StartAsync(
            (_, response) =>
            {
                var (status, body) = responses[Math.Min(Interlocked.Increment(ref position), responses.Length - 1)];
                response.StatusCode = status;
                return response.WriteAsync(body);
            }
        );
    }

    public KubernetesHttpApi Connect(TimeProvider? time = null) =>
        new(
            Options.Create(new KubernetesApiOptions { Kubeconfig = _kubeconfig }),
            time ?? TimeProvider.System,
            new Random(1)
        );

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        File.Delete(_kubeconfig);
    }

    private async Task RespondAsync(HttpContext context, Func<RecordedHttpRequest, HttpResponse, Task> respond)
    {
        using var reader = new StreamReader(context.Request.Body);
        var request = new RecordedHttpRequest(
            context.Request.Method,
            context.Request.Path,
            context.Request.Query.ToDictionary(pair => pair.Key, pair => pair.Value.ToString()),
            context.Request.ContentType,
            await reader.ReadToEndAsync()
        );
        Requests.Enqueue(request);
        context.Response.ContentType = "application/json";
        await respond(request, context.Response);
    }

    private static string Kubeconfig(string address) =>
        $$"""
            apiVersion: v1
            kind: Config
            current-context: fake
            contexts: [{name: fake, context: {cluster: fake, user: fake} }]
            clusters: [{name: fake, cluster: {server: "{{address}}"} }]
            users: [{name: fake, user: {token: not-a-secret} }]
            """;
}

internal sealed record RecordedHttpRequest(
    string Method,
    string Path,
    IReadOnlyDictionary<string, string> Query,
    string? ContentType,
    string Body
);
