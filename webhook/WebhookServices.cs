using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Webhook.Admission;
using GitOpsKafka.Webhook.Auditing;
using GitOpsKafka.Webhook.Certificates;
using GitOpsKafka.Webhook.Certificates.SelfManaged;
using GitOpsKafka.Webhook.Serving;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection.Extensions;
using OpenTelemetry.Metrics;

namespace GitOpsKafka.Webhook;

/// <summary>Registers the services and endpoints of the webhook.</summary>
internal static class WebhookServices
{
    public static void AddWebhook(this WebApplicationBuilder builder)
    {
        var services = builder.Services;
        services.TryAddSingleton(TimeProvider.System);
        services.AddSingleton<IValidateOptions<WebhookOptions>, WebhookOptionsValidator>();
        services.AddOptionsWithValidateOnStart<WebhookOptions>().BindConfiguration(WebhookOptions.Section);
        services
            .AddOptions<HostOptions>()
            .Configure<IOptions<WebhookOptions>>(
                (host, webhook) =>
                {
                    host.ShutdownTimeout = webhook.Value.GracePeriod + TimeSpan.FromSeconds(15);
                    // A failing spool disk must not stop the webhook from responding.
                    host.BackgroundServiceExceptionBehavior = BackgroundServiceExceptionBehavior.Ignore;
                }
            );
        services.AddSingleton<AdmissionCache>();
        services.AddSingleton(CreateReviewer);
        services.AddSingleton<Func<IAccessReviewer>>(provider =>
            () => provider.GetRequiredService<KubernetesHttpApi>().AccessReviewer
        );
        services.AddSingleton<AuthorizingReviewer>();
        services.AddSingleton<AdmissionMetrics>();
        services.AddSingleton<ResponseRecorder>();
        services.AddSingleton<ReviewEndpoint>();
        services.AddSingleton<ServingCertificate>();
        services.AddSingleton<ShutdownDrain>();
        // Register these caches before AddKubernetes, whose default caches hold every object that is rendered for a
        // cluster.
        services.AddSingleton(provider => KubernetesServices.CreateCaches(provider, AdmissionCache.Scopes));
        services.AddKubernetes(builder.Configuration.GetSection("Kubernetes").Bind).AddKubernetesWatches();
        services.AddSingleton<IHostedService>(CreateCertificateService);
        services.AddHostedService<NamespaceLabelLoop>();
        services.AddHostedService(provider => provider.GetRequiredService<ShutdownDrain>());
        services.AddSingleton(provider => new WarmUp(
            () => ActivatorUtilities.CreateInstance<WarmUpReviews>(provider).Run(),
            provider.GetRequiredService<ILogger<WarmUp>>()
        ));
        services.AddHostedService(provider => provider.GetRequiredService<WarmUp>());
        AddAuditLog(services, builder.Configuration);
        // Create the instruments with the metrics endpoint instead of the first review, because a certificate may
        // expire before any review arrives.
        services
            .AddOpenTelemetry()
            .WithMetrics(metrics =>
                metrics
                    .AddMeter(AdmissionMetrics.MeterName)
                    .AddInstrumentation(provider => provider.GetRequiredService<AdmissionMetrics>())
                    .AddPrometheusExporter()
            );
        services
            .AddReadinessCheck<ShutdownDrain>("shutdown", drain => drain.IsDraining ? "stopping" : null)
            .AddReadinessCheck<ServingCertificate>("certificate", certificate => certificate.NotReadyReason)
            .AddReadinessCheck<AdmissionCache>("cluster", cache => cache.NotReadyReason)
            .AddReadinessCheck<WarmUp>("warm-up", warmUp => warmUp.NotReadyReason)
            .AddReadinessCheck<AuditWebhookLoop>("audit", audit => audit.NotReadyReason);
        services.AddReviewLimits();
        builder.WebHost.UseKestrelHttpsConfiguration();
        services
            .AddOptions<KestrelServerOptions>()
            .Configure<IOptions<WebhookOptions>, ServingCertificate>(
                (kestrel, webhook, serving) => KestrelSetup.Configure(kestrel, webhook.Value, serving)
            );
    }

    public static void MapWebhook(this WebApplication application)
    {
        application.UseRateLimiter();
        var reviews = application.Services.GetRequiredService<ReviewEndpoint>();
        application.MapPost("/validate", reviews.ValidateAsync).RequireRateLimiting(ReviewLimits.Policy);
        application.MapPost("/default", reviews.AddDefaultsAsync).RequireRateLimiting(ReviewLimits.Policy);
        application
            .MapPost(AuditWebhookEntry.PathPrefix + "{token}", reviews.AuditAsync)
            .RequireRateLimiting(ReviewLimits.AuditPolicy);
        application.MapOperations();
    }

    private static AdmissionReviewer CreateReviewer(IServiceProvider provider)
    {
        var cache = provider.GetRequiredService<AdmissionCache>();
        var options = provider.GetRequiredService<IOptions<WebhookOptions>>().Value;
        var preview = new UpdatePreview(cache.Observe, provider.GetRequiredService<ILogger<UpdatePreview>>());
        return new AdmissionReviewer(() => cache.RelatedResources, preview, provider.GetRequiredService<TimeProvider>())
        {
            Observe = cache.Observe,
            InstallNamespace = options.Namespace,
            WorkerUser = options.WorkerUser,
        };
    }

    /// <summary>
    /// Publishes admission events to the audit log if a spool directory is configured. The queue is registered after
    /// the publisher, so that the publisher stops last.
    /// </summary>
    private static void AddAuditLog(IServiceCollection services, ConfigurationManager configuration)
    {
        var bus = configuration.GetSection("Bus");
        if (bus[nameof(BusOptions.SpoolDirectory)] is { Length: > 0 })
        {
            services.AddBus(bus).AddEventCluster(configuration);
            services.AddEventPublisher(new PublisherName("webhook", "/webhook"));
            services.AddOpenTelemetry().WithMetrics(metrics => metrics.AddMeter(BusMetrics.Name));
        }

        services.AddSingleton<AdmissionAuditQueue>();
        services.AddHostedService(provider => provider.GetRequiredService<AdmissionAuditQueue>());
        services.AddSingleton<AuditWebhookLoop>();
        services.AddHostedService(provider => provider.GetRequiredService<AuditWebhookLoop>());
    }

    /// <summary>
    /// Creates the service that provides the serving certificate: from files if they are configured, and otherwise from
    /// the self-managed CA.
    /// </summary>
    private static IHostedService CreateCertificateService(IServiceProvider provider) =>
        provider.GetRequiredService<IOptions<WebhookOptions>>().Value.UsesCertificateFiles
            ? ActivatorUtilities.CreateInstance<CertificateReloader>(provider)
            : ActivatorUtilities.CreateInstance<WebhookCaLoop>(
                provider,
                ActivatorUtilities.CreateInstance<WebhookCaReconciler>(provider)
            );
}
