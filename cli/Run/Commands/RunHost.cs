using GitOpsKafka.Cli.Demo.Remote;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Reading;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Clients.Leases;
using GitOpsKafka.Clients.PortForwarding;
using GitOpsKafka.Clients.Tracing;
using GitOpsKafka.Reconciler;
using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Webhook;
using GitOpsKafka.Webhook.Serving;
using GitOpsKafka.Worker;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Cli.Run.Commands;

/// <summary>
/// Runs the reconciler, the worker and optionally the webhook, and prints every event that is published to the event
/// topic.
/// </summary>
/// <param name="isVerbose">Whether log entries include stack traces.</param>
internal sealed class RunHost(RunSettings settings, CliServices services, bool isVerbose) : IAsyncDisposable
{
    private readonly WebApplication _host = Build(settings, isVerbose);
    private readonly WebApplication? _webhook = settings.HasWebhook ? BuildWebhook(settings) : null;

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var started = services.Time.GetUtcNow();
        await StartAsync(cancellationToken);
        var git = OptionsOf<GitSourceOptions>();
        var hasRepository = !OptionsOf<ReconcilerOptions>().GitSourcesOnly;
        var statusStore = new RepositoryStatusStore(
            _host.Services.GetRequiredService<IKubernetesApi>(),
            services.Console,
            OptionsOf<KubernetesApiOptions>().Namespace,
            git.Namespace
        );
        services.Console.Note(
            $"tracking {(hasRepository ? git.Url : "the GitSources")}; serving health checks and metrics at "
                + $"{_host.Urls.First()}; press Ctrl+C to stop"
        );
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(
            cancellationToken,
            _host.Lifetime.ApplicationStopping
        );
        var heartbeat = Task.CompletedTask;
        try
        {
            if (hasRepository)
            {
                await statusStore.CreateAsync(services.Time.GetUtcNow(), stopping.Token);
                heartbeat = statusStore.RenewAsync(services.Time, stopping.Token);
            }

            await PrintEventsAsync(started, stopping.Token);
        }
        catch (OperationCanceledException) when (stopping.IsCancellationRequested) { }
        finally
        {
            await stopping.CancelAsync();
            await heartbeat;
        }

        var crash = _host
            .Services.GetServices<IHostedService>()
            .OfType<BackgroundService>()
            .Select(service => service.ExecuteTask?.Exception)
            .FirstOrDefault(failure => failure is not null);
        await _host.StopAsync(CancellationToken.None);
        await (_webhook?.StopAsync(CancellationToken.None) ?? Task.CompletedTask);

        // With leader election, another replica continues to report in the ConfigMap.
        if (hasRepository && !OptionsOf<LeaderElectionOptions>().Enabled)
            await statusStore.DeleteAsync(CancellationToken.None);
        if (crash is not null)
            throw new CommandException(crash.GetBaseException().Message, crash);
    }

    public async ValueTask DisposeAsync()
    {
        if (_webhook is not null)
            await _webhook.DisposeAsync();
        await _host.DisposeAsync();
    }

    /// <summary>Returns the keys that are set but have no effect on any component.</summary>
    /// <exception cref="OptionsValidationException">A key is unknown.</exception>
    internal static IEnumerable<IgnoredSetting> CheckSettings(WebApplication host) =>
        ProcessEntry.CheckSettings(host, ReconcilerSwitches.Table, WorkerSwitches.Table, WebhookSwitches.Table);

    private T OptionsOf<T>()
        where T : class => _host.Services.GetRequiredService<IOptions<T>>().Value;

    private async Task StartAsync(CancellationToken cancellationToken)
    {
        foreach (var ignored in CheckSettings(_host))
            services.Console.Warn(ignored.ToString());
        await _host.Services.ValidateOptionsAsync(cancellationToken);
        // This process would connect to the real servers that the demo's resources name.
        var kubernetes = _host.Services.GetRequiredService<KubernetesHttpApi>();
        DemoClient.RequireRealCluster(kubernetes, "has its own reconciler and worker");

        // The webhook starts first and stops last, so that it validates every write of the worker.
        if (_webhook is not null)
        {
            await _webhook.Services.ValidateOptionsAsync(cancellationToken);
            _webhook.MapWebhook();
            await _webhook.StartAsync(cancellationToken);
        }

        await _host.StartAsync(cancellationToken);
    }

    private async Task PrintEventsAsync(DateTimeOffset since, CancellationToken cancellationToken)
    {
        if (_host.Services.GetService<BusConnection>() is not { } connection)
        {
            await FollowAsync(_host.Services.GetRequiredService<AuditLogReader>(), since, cancellationToken);
            return;
        }

        // The managed event cluster has no credentials at first, and a reader ends when they change.
        var logger = _host.Services.GetRequiredService<ILogger<AuditLogReader>>();
        var clients = new BusClientFactory(OptionsOf<BusOptions>(), logger, () => connection.Current?.Endpoint);
        while (!cancellationToken.IsCancellationRequested)
        {
            await connection.RunAsync(
                (_, token) => FollowAsync(new AuditLogReader(clients, logger), since, token),
                cancellationToken
            );
            since = services.Time.GetUtcNow();
        }
    }

    private async Task FollowAsync(AuditLogReader reader, DateTimeOffset since, CancellationToken cancellationToken)
    {
        // A start time needs no request, and a following reader retries transient errors without a limit. So an
        // unavailable event topic delays the output and does not stop the reconciler and the worker.
        var start = new AuditLogStart.Since(since);
        await foreach (var record in reader.ReadAsync(start, follow: true, cancellationToken))
        {
            if (EventCodec.Decode(record.Bytes) is DecodedEvent.Known known)
                services.Console.Write(EventLine.Of(known.Envelope));
        }
    }

    /// <summary>The webhook has its own publisher, and only one publisher can use a spool.</summary>
    private static WebApplication BuildWebhook(RunSettings settings) =>
        WebhookHost.Create(settings.AddTo, builder =>
            builder
                .Services.AddPortForwarding(settings.PortForward)
                .PostConfigure<BusOptions>(bus => bus.SpoolDirectory = Path.Join(bus.SpoolDirectory, "webhook"))
        );

    /// <summary>Builds the host of the reconciler and the worker, without starting it.</summary>
    internal static WebApplication Build(RunSettings settings, bool isVerbose)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        var configuration = builder.Configuration;
        settings.AddTo(configuration);
        builder.WebHost.UseKestrelCore().UseUrls(settings.Urls);
        LogFormatter
            .AddTo(builder.Logging, isTerse: !isVerbose)
            .AddConsole(console => console.LogToStandardErrorThreshold = LogLevel.Trace)
            .SetMinimumLevel(LogLevel.Warning)
            .AddConfiguration(configuration.GetSection("Logging"))
            // The CLI prints a fatal error once, as its last line.
            .AddFilter("Microsoft.Extensions.Hosting.Internal.Host", LogLevel.None);
        builder
            .Services.AddRoutingCore()
            .AddTracing(configuration, "gitopskafka")
            .AddAdapters(configuration, "gitopskafka", component: "run")
            .AddPortForwarding(settings.PortForward)
            .AddReconcilerRole(configuration)
            .AddWorkerRole(configuration, settings.CheckpointNamespace);
        var application = builder.Build();
        application.MapReconciler();
        return application;
    }
}
