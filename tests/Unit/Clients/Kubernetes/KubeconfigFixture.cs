using System.Net;
using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Clients.Kubernetes.Access;
using GitOpsKafka.TestCluster;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Clients.Kubernetes;

/// <summary>
/// An HTTPS API server on loopback, and a client environment that contains only what a test puts there.
/// </summary>
internal sealed class KubeconfigFixture : IAsyncDisposable
{
    /// <summary>A name in the server's certificate that only a proxy can resolve.</summary>
    public const string PrivateName = "api.cluster.invalid";

    private readonly WebApplication _server;

    private KubeconfigFixture(X509Certificate2? certificate)
    {
        Folder.File("ca.crt", Ca.CertificatePem);
        Variables["HOME"] = Folder.Path;
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder
            .WebHost.UseKestrelHttpsConfiguration()
            .ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0, listen => listen.UseHttps(https =>
                    {
                        https.ServerCertificate = certificate ?? Ca.IssueServerCertificate(PrivateName);
                        https.ClientCertificateMode = ClientCertificateMode.AllowCertificate;
                        https.AllowAnyClientCertificate();
                    })));
        _server = builder.Build();
        _server.Run(RespondAsync);
    }

    public TemporaryFolder Folder { get; } = new();

    public CertificateAuthority Ca { get; } = new("cluster");

    public Dictionary<string, string> Variables { get; } = [];

    public FakeTimeProvider Time { get; } = new(new DateTimeOffset(2026, 3, 1, 8, 0, 0, TimeSpan.Zero));

    public ConcurrentQueue<ReceivedRequest> Requests { get; } = new();

    /// <summary>The Authorization header value that the server rejects with 401.</summary>
    public string? Revoked { get; set; }

    public Uri Address => new(_server.Urls.Single());

    public ClientEnvironment Environment =>
        new(Variables.GetValueOrDefault, Path.Combine(Folder.Path, "serviceaccount"));

    public static async Task<KubeconfigFixture> StartAsync(X509Certificate2? certificate = null)
    {
        var fixture = new KubeconfigFixture(certificate);
        await fixture._server.StartAsync();
        return fixture;
    }

    /// <summary>Writes a kubeconfig and puts it in KUBECONFIG. The arguments are YAML in flow style.</summary>
    public void Configure(string user, string? cluster = null) =>
        Variables["KUBECONFIG"] = Folder.File(
            "kubeconfig",
            $$"""
            current-context: test
            contexts: [{name: test, context: {cluster: test, user: test} }]
            clusters: [{name: test, cluster: { {{cluster ?? $"server: '{Address}', certificate-authority: ca.crt"}} } }]
            users: [{name: test, user: { {{user}} } }]
            """
        );

    public ApiServerTarget Load(string? context = null) => KubeconfigLoader.Load(null, context, Environment);

    public KubernetesHttpApi Connect() => new(Load(), TimeSpan.FromSeconds(30), Time, new Random(1));

    /// <summary>Sends one request and returns what the server received last.</summary>
    public async Task<ReceivedRequest> RequestAsync(KubernetesHttpApi? api = null)
    {
        using var ownedApi = api is null ? Connect() : null;
        var key = new ObjectKey(ResourceType.Secrets, "streaming", "orders");
        await (api ?? ownedApi!).GetAsync(key, CancellationToken.None);
        return Requests.Last();
    }

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        Ca.Dispose();
        Folder.Dispose();
    }

    private Task RespondAsync(HttpContext context)
    {
        var headers = context.Request.Headers.ToDictionary(
            header => header.Key,
            header => header.Value.ToString(),
            StringComparer.OrdinalIgnoreCase
        );
        var received = new ReceivedRequest(
            context.Request.Path,
            headers,
            context.Connection.ClientCertificate?.Subject,
            context.Connection.Id
        );
        Requests.Enqueue(received);
        if (Revoked is not null && received.Authorization == Revoked)
            context.Response.StatusCode = StatusCodes.Status401Unauthorized;
        return context.Response.WriteAsync(
            """{"apiVersion":"v1","kind":"Secret","metadata":{"namespace":"streaming","name":"orders"}}"""
        );
    }

    public sealed record ReceivedRequest(
        string Path,
        Dictionary<string, string> Headers,
        string? Subject,
        string ConnectionId
    )
    {
        public string? Authorization => Headers.GetValueOrDefault("Authorization");
    }
}
