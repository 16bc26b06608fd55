using System.Net;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Tests.Support.Admission;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Webhook.Certificates;
using GitOpsKafka.Webhook;
using GitOpsKafka.Webhook.Auditing;
using GitOpsKafka.Webhook.Serving;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Webhook;

/// <summary>Runs the real webhook host on the loopback interface, with TLS and a fake clock.</summary>
internal sealed class WebhookServer : IAsyncDisposable
{
    private readonly WebApplication _application;

    private WebhookServer(WebApplication application, PemFiles files, FakeTimeProvider time) =>
        (_application, Files, Time) = (application, files, time);

    public PemFiles Files { get; }

    public FakeTimeProvider Time { get; }

    public IServiceProvider Services => _application.Services;

    public Uri Https => Address("https");

    public Uri Http => Address("http");

    /// <summary>The thumbprint of the certificate that the server presented most recently.</summary>
    public string? Thumbprint { get; private set; }

    public static Task<WebhookServer> StartAsync(params string[] args) => StartAsync(new NullEventPublisher(), args);

    public static async Task<WebhookServer> StartAsync(IEventPublisher publisher, params string[] args)
    {
        var server = await StartAsync(publisher, static () => { }, args);
        await server.Services.GetRequiredService<WarmUp>().ExecuteTask!;
        return server;
    }

    /// <summary>Starts the server without waiting for the warm-up to finish.</summary>
    /// <param name="warmUp">Replaces the warm-up reviews that run before the server is ready.</param>
    public static async Task<WebhookServer> StartAsync(IEventPublisher publisher, Action warmUp, params string[] args)
    {
        var files = new PemFiles();
        var time = new FakeTimeProvider(DateTimeOffset.UtcNow);
        var kubernetes = new SimulatedKubernetes(time, new Random(1));
        // Without the KafkaCluster, every topic review would warn that the cluster does not exist.
        await kubernetes.ApplyAsync(
            KubeObject.Of(ResourceKinds.Clusters, JsonElement.Parse(Reviews.Prod)),
            new ApplyOptions(MetadataKeys.FieldManager),
            CancellationToken.None
        );
        var configurations = new FakeWebhookConfigurationApi();
        string[] allArgs =
        [
            "--listen",
            "127.0.0.1:0",
            "--health-port",
            "0",
            "--certificate-file",
            files.Certificate,
            "--key-file",
            files.Key,
            .. args,
        ];
        var application = WebhookHost.Create(allArgs, builder =>
        {
            builder.Logging.ClearProviders();
            builder.Services.Replace(ServiceDescriptor.Singleton<TimeProvider>(time));
            builder.Services.Replace(ServiceDescriptor.Singleton<IKubernetesApi>(kubernetes));
            builder.Services.Replace(
                ServiceDescriptor.Singleton(provider => new WarmUp(
                    warmUp,
                    provider.GetRequiredService<ILogger<WarmUp>>()
                ))
            );
            builder.Services.AddSingleton(publisher);
            // The simulated API server has no cluster-scoped objects.
            builder.Services.AddSingleton(configurations);
            builder.Services.Replace(
                ServiceDescriptor.Singleton(provider =>
                    ActivatorUtilities.CreateInstance<AuditWebhookLoop>(provider, configurations)
                )
            );
        });
        await application.Services.ValidateOptionsAsync(CancellationToken.None);
        application.MapWebhook();
        await application.StartAsync();
        await application.Services.GetRequiredService<WatchCaches>().WaitForSyncAsync(CancellationToken.None);
        var audit = application.Services.GetRequiredService<AuditWebhookLoop>();
        await Eventually.TrueAsync(() => Task.FromResult(audit.NotReadyReason is null), "the entry for the audit log");
        return new WebhookServer(application, files, time);
    }

    public HttpClient Client() =>
        new(
            new SocketsHttpHandler
            {
                SslOptions =
                {
                    RemoteCertificateValidationCallback = (_, certificate, _, _) =>
                    {
                        Thumbprint = certificate!.GetCertHashString();
                        return Thumbprint == Files.Thumbprint;
                    },
                },
            }
        );

    public async Task<(HttpStatusCode Status, string Text, bool IsClosing)> PostAsync(
        HttpClient client,
        byte[] body,
        string type = "application/json",
        string path = "/validate"
    )
    {
        using var content = new ByteArrayContent(body);
        content.Headers.TryAddWithoutValidation("Content-Type", type);
        using var response = await client.PostAsync(new Uri(Https, $"{path}?timeout=5s"), content);
        return (
            response.StatusCode,
            await response.Content.ReadAsStringAsync(),
            response.Headers.ConnectionClose == true
        );
    }

    public Task<(HttpStatusCode Status, string Text, bool IsClosing)> PostAsync(
        HttpClient client,
        string body,
        string type = "application/json",
        string path = "/validate"
    ) => PostAsync(client, Encoding.UTF8.GetBytes(body), type, path);

    /// <summary>Returns the webhook for the audit log, as an API server reads it.</summary>
    public async Task<JsonElement> GetAuditEntryAsync()
    {
        var live = await Services
            .GetRequiredService<FakeWebhookConfigurationApi>()
            .GetAsync(FakeWebhookConfigurationApi.ValidatingConfiguration, CancellationToken.None);
        return live!
            .At("webhooks")!
            .Value.EnumerateArray()
            .Single(entry => entry.Text("name") == AuditWebhookEntry.Name);
    }

    public Task StopAsync() => _application.StopAsync();

    public async ValueTask DisposeAsync()
    {
        await _application.DisposeAsync();
        Files.Dispose();
    }

    private Uri Address(string scheme) =>
        _application
            .Services.GetRequiredService<IServer>()
            .Features.Get<IServerAddressesFeature>()!
            .Addresses.Select(address => new Uri(address))
            .Single(address => address.Scheme == scheme);
}
