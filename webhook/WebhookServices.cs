using GitOpsKafka.Cluster.Bus;
using GitOpsKafka.Cluster.Kubernetes;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Rules;
using GitOpsKafka.Webhook.Admission;
using GitOpsKafka.Webhook.Certificates;
using GitOpsKafka.Webhook.Certificates.SelfManaged;
using GitOpsKafka.Webhook.Serving;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;
using OpenTelemetry.Metrics;

namespace GitOpsKafka.Webhook;

/// <summary>The parts of the webhook and their endpoints.</summary>
internal static class WebhookServices
{
    public static void AddWebhook(this WebApplicationBuilder builder)
    {
        var services = builder.Services;
        services.TryAddSingleton(TimeProvider.System);
        services.AddSingleton<IValidateOptions<WebhookOptions>, WebhookOptionsValidator>();
        services.AddOptionsWithValidateOnStart<WebhookOptions>().BindConfiguration(WebhookOptions.Section);
        services.AddOptions<HostOptions>().Configure<IOptions<WebhookOptions>>((host, webhook) =>
        {
            host.ShutdownTimeout = webhook.Value.GracePeriod + TimeSpan.FromSeconds(15);
            // A disk that takes no events must not keep anybody from being answered.
            host.BackgroundServiceExceptionBehavior = BackgroundServiceExceptionBehavior.Ignore;
        });
        services.AddSingleton<KnownCluster>();
        services.AddSingleton<Func<INeighbours>>(provider => () => provider.GetRequiredService<KnownCluster>().Neighbours);
        services.AddSingleton(provider => new UpdatePreview(provider.GetRequiredService<KnownCluster>().Observe, provider.GetRequiredService<ILogger<UpdatePreview>>()));
        services.AddSingleton<AdmissionReviewer>();
        services.AddSingleton<AdmissionMetrics>();
        services.AddSingleton<AnswerRecord>();
        services.AddSingleton<ReviewEndpoint>();
        services.AddSingleton<ServingCertificate>();
        services.AddSingleton<Drain>();
        // Before AddKubernetes, whose caches hold all that is made from clusters.
        services.AddSingleton(CreateCaches);
        services.AddKubernetes(builder.Configuration.GetSection("Kubernetes").Bind).AddKubernetesWatches();
        services.AddSingleton<IHostedService>(CertificateSource);
        services.AddHostedService(provider => provider.GetRequiredService<Drain>());
        services.AddSingleton(provider => new WarmUp(() => ActivatorUtilities.CreateInstance<Rehearsal>(provider).Run(), provider.GetRequiredService<ILogger<WarmUp>>()));
        services.AddHostedService(provider => provider.GetRequiredService<WarmUp>());
        AddTrail(services, builder.Configuration.GetSection("Bus"));
        // The instruments are made with the endpoint, not with the first review: a certificate may expire before one comes.
        services.AddOpenTelemetry().WithMetrics(metrics => metrics.AddMeter(AdmissionMetrics.MeterName).AddInstrumentation(provider => provider.GetRequiredService<AdmissionMetrics>()).AddPrometheusExporter());
        services.AddReviewLimits();
        builder.WebHost.UseKestrelHttpsConfiguration().UseSockets(Listening.Configure);
        services.AddSingleton<IMemoryPoolFactory<byte>, ReviewBuffers>();
        services.AddOptions<KestrelServerOptions>().Configure<IOptions<WebhookOptions>, ServingCertificate>((kestrel, webhook, serving) => Listening.Configure(kestrel, webhook.Value, serving));
    }

    public static void MapWebhook(this WebApplication application)
    {
        application.UseRateLimiter();
        var reviews = application.Services.GetRequiredService<ReviewEndpoint>();
        application.MapPost("/validate", reviews.ValidateAsync).RequireRateLimiting(ReviewLimits.Policy);
        application.MapPost("/default", reviews.AddDefaultsAsync).RequireRateLimiting(ReviewLimits.Policy);
        application.MapGet("/healthz", static () => Results.Text("ok"));
        application.MapGet("/readyz", static (Drain drain, ServingCertificate certificate, KnownCluster cluster, WarmUp warmUp) =>
            (drain.HasBegun ? "stopping" : certificate.WhyNotReady ?? cluster.WhyNotReady ?? warmUp.WhyNotReady) is { } reason ? Results.Text(reason, statusCode: 503) : Results.Text("ok"));
        application.MapPrometheusScrapingEndpoint();
    }

    private static WatchCaches CreateCaches(IServiceProvider provider) => new(
        KnownCluster.Scopes(provider.GetRequiredService<IOptions<KubernetesApiOptions>>().Value.Namespace),
        provider.GetRequiredService<IKubernetesApi>(),
        provider.GetRequiredService<TimeProvider>(),
        new Random(),
        provider.GetRequiredService<ILoggerFactory>());

    /// <summary>Verdicts go on the trail where there is a place for those that wait. The loop comes after the publisher, which then stops after it.</summary>
    private static void AddTrail(IServiceCollection services, IConfiguration bus)
    {
        if (bus[nameof(BusOptions.SpoolDirectory)] is { Length: > 0 })
        {
            services.AddBus(bus).AddEventPublisher(new PublisherName("webhook", "/webhook"));
            services.AddOpenTelemetry().WithMetrics(metrics => metrics.AddMeter(BusMetrics.Name));
        }

        services.AddSingleton<VerdictTrail>();
        services.AddHostedService(provider => provider.GetRequiredService<VerdictTrail>());
    }

    /// <summary>Files where some are named; then no authority is looked for.</summary>
    private static IHostedService CertificateSource(IServiceProvider provider) => provider.GetRequiredService<IOptions<WebhookOptions>>().Value.HasFiles
        ? ActivatorUtilities.CreateInstance<CertificateReloader>(provider)
        : ActivatorUtilities.CreateInstance<AuthorityLoop>(provider, ActivatorUtilities.CreateInstance<AuthorityKeeper>(provider));
}
