using System.Diagnostics.Metrics;
using GitOpsKafka.Backup.Hosting;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Reconciler;
using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Reconciler.Sources;
using GitOpsKafka.Ui.Hosting;
using GitOpsKafka.Webhook;
using GitOpsKafka.Worker;
using GitOpsKafka.Worker.Clusters.Lag;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Unit.Compatibility;

/// <summary>
/// Builds the reconciler, the worker, the webhook, the backup process and the console without starting them, and lists
/// their flags, the configuration keys that they read, their routes and their metrics.
/// </summary>
internal static class ProcessInterface
{
    private static readonly string[] Sections =
    [
        "AuditCheckpoints",
        "Bus",
        "Certificates",
        "Console",
        "EventCluster",
        "Feedback",
        "Git",
        "HealthChecks",
        "Hooks",
        "Job",
        "Kafka",
        "Kubernetes",
        "LeaderElection",
        "Oidc",
        "Pump",
        "Reconciler",
        "Setup",
        "Webhook",
        "Worker",
    ];

    public static async Task<List<string>> ListAsync()
    {
        var metrics = new ConcurrentBag<string>();
        using var listener = new MeterListener
        {
            InstrumentPublished = (instrument, _) => AddMetric(metrics, instrument),
        };
        listener.Start();
        using var requests = new ApiMeter();
        return
        [
            .. await ListAsync(
                ReconcilerSwitches.Table,
                ReconcilerServices.AddReconcilerProcess,
                ReconcilerServices.MapReconciler
            ),
            .. await ListAsync(WorkerSwitches.Table, WorkerServices.AddWorkerProcess, Operations.MapOperations),
            .. await ListAsync(WebhookSwitches.Table, WebhookServices.AddWebhook, WebhookServices.MapWebhook),
            .. await ListAsync(BackupSwitches.Table, BackupServices.AddBackupProcess, BackupServices.MapBackup),
            .. await ListAsync(ConsoleSwitches.Table, ConsoleHost.AddConsoleProcess, ConsoleHost.MapConsoleProcess),
            .. metrics,
            .. LagGauges.All.Select(gauge => $"gauge {gauge.Name} {string.Join(',', gauge.Labels)}"),
        ];
    }

    private static void AddMetric(ConcurrentBag<string> metrics, Instrument instrument)
    {
        // The unit and the type are part of the name that Prometheus sees.
        if (instrument.Meter.Name.StartsWith("GitOpsKafka", StringComparison.Ordinal))
            metrics.Add(
                $"metric {instrument.Name} {instrument.GetType().Name.Split('`')[0]} {instrument.Unit}".TrimEnd()
            );
    }

    private static async Task<List<string>> ListAsync(
        SwitchTable switches,
        Action<WebApplicationBuilder> addServices,
        Action<WebApplication> mapRoutes
    )
    {
        using var folder = new TemporaryFolder();
        var keys = new KeyRecorder();
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.Configuration.AddInMemoryCollection(RequiredSettings(folder)).Add(keys);
        addServices(builder);
        builder.Services.AddSingleton<IKubernetesApi>(new SimulatedKubernetes(TimeProvider.System, new Random(1)));
        await using var application = builder.Build();
        mapRoutes(application);
        await application.Services.ValidateOptionsAsync(CancellationToken.None);
        CreateServices(builder.Services, application.Services);

        var program = switches.Program;
        return
        [
            .. switches.Mappings.Select(flag => $"flag {program} {flag.Key} {flag.Value}"),
            .. keys.Read.Select(key => $"key {program} {key}"),
            .. from source in ((IEndpointRouteBuilder)application).DataSources
            from endpoint in source.Endpoints.OfType<RouteEndpoint>()
            from method in endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods ?? ["GET"]
            select $"route {program} {method} {endpoint.RoutePattern.RawText}",
        ];
    }

    /// <summary>Services read their options and create their metrics when they are constructed.</summary>
    private static void CreateServices(IServiceCollection registered, IServiceProvider services)
    {
        Assert.NotEmpty(services.GetServices<IHostedService>());
        var productServices = registered.Where(service =>
            service.Lifetime == ServiceLifetime.Singleton
            && service.ServiceType is { ContainsGenericParameters: false, Namespace: { } name }
            && name.StartsWith("GitOpsKafka", StringComparison.Ordinal)
        );
        Assert.All(productServices, service => Assert.NotEmpty(services.GetServices(service.ServiceType)));

        // The reconciler creates these metrics only when it starts.
        if (services.GetService<TrackedSources>() is { } sources)
            SourceMetrics.Register(sources, services.GetRequiredService<IMeterFactory>());
    }

    /// <summary>Nothing connects to these addresses, because no process is started.</summary>
    private static Dictionary<string, string?> RequiredSettings(TemporaryFolder folder) =>
        new()
        {
            ["Git:Url"] = folder.Folder("repository"),
            ["Git:CacheDirectory"] = folder.Folder("cache"),
            ["Hooks:SecretFile"] = folder.File("hook", "a-secret-of-sufficient-length-0123"),
            ["Bus:BootstrapServers"] = "kafka.invalid:9092",
            ["Bus:SpoolDirectory"] = folder.Folder("spool"),
            ["Console:Url"] = "https://console.invalid",
            ["Console:AllowCleartext"] = "true",
            ["Console:SessionKeyFile"] = folder.File("session-key", "a-session-key-of-sufficient-length-0123"),
            ["Oidc:IssuerUrl"] = "https://issuer.invalid",
            ["Oidc:ClientId"] = "test",
            ["Job:Shard"] = "0",
            ["Job:File"] = folder.File(
                "job.json",
                """
                {"kafka": {"bootstrap": "kafka.invalid:9092"}, "storage": {"path": "backup"}, "tokenFile": "token",
                 "backup": {"owner": "test"}}
                """
            ),
            ["Kubernetes:Kubeconfig"] = folder.File(
                "kubeconfig",
                """
                {"apiVersion": "v1", "kind": "Config", "current-context": "test",
                 "clusters": [{"name": "test", "cluster": {"server": "https://kubernetes.invalid"}}],
                 "users": [{"name": "test", "user": {"token": "test"}}],
                 "contexts": [{"name": "test", "context": {"cluster": "test", "user": "test"}}]}
                """
            ),
        };

    /// <summary>Records which keys the options binder requests. It provides no values.</summary>
    private sealed class KeyRecorder : ConfigurationProvider, IConfigurationSource
    {
        /// <summary>The binder skips a section that has no children.</summary>
        private const string Filler = "Filler";

        public ConcurrentBag<string> Read { get; } = [];

        public IConfigurationProvider Build(IConfigurationBuilder builder) => this;

        public override IEnumerable<string> GetChildKeys(IEnumerable<string> earlierKeys, string? parentPath) =>
            Sections.Contains(parentPath) ? earlierKeys.Append(Filler) : earlierKeys;

        public override bool TryGet(string key, out string? value)
        {
            if (key.Split(':') is [var section, not Filler] && Sections.Contains(section))
                Read.Add(key);
            value = null;
            return false;
        }
    }
}
