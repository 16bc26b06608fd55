using System.Net;
using System.Net.Security;
using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Ui.Access;
using GitOpsKafka.Ui.Login;
using GitOpsKafka.Ui.Views;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Ui.Hosting;

/// <summary>Builds the console process that runs in the cluster, without its routes.</summary>
internal static class ConsoleHost
{
    /// <param name="configure">Lets tests customize the builder before the application is built.</param>
    public static WebApplication Create(string[] args, Action<WebApplicationBuilder>? configure = null)
    {
        // In the development environment, ASP.NET Core would show exceptions and request headers to anyone.
        var builder = ProcessHost.CreateBuilder(environmentName: "Production");
        builder.Configuration.AddProcessSettings(args, ConsoleSwitches.Table);
        builder.AddConsoleProcess();
        configure?.Invoke(builder);
        return builder.Build();
    }

    public static void AddConsoleProcess(this WebApplicationBuilder builder)
    {
        var (services, configuration) = (builder.Services, builder.Configuration);
        // This category logs the URL of each request, and that of the callback contains the authorization code.
        builder.Logging.AddFilter("Microsoft.AspNetCore.Hosting.Diagnostics", LogLevel.None);
        services
            .AddOptionsWithValidateOnStart<ConsoleOptions, ConsoleOptionsValidator>()
            .Bind(configuration.GetSection(ConsoleOptions.Section));
        builder.WebHost.ConfigureKestrel(kestrel => ConfigureKestrel(kestrel, configuration));
        services.AddOperations();
        services.AddSingleton<ConsoleMetrics>();
        services.AddSingleton<PortRouter>();
        services.AddSingleton<ConsoleCertificate>();

        // Register these caches before AddKubernetes, whose default caches hold every generated object.
        services.AddSingleton(provider => KubernetesServices.CreateCaches(provider, ConsoleWatches.Scopes));
        services.AddKubernetes(configuration.GetSection("Kubernetes").Bind).AddKubernetesWatches();
        // Only the first list matters. During an outage, the pages explain more than a proxy's error does.
        services.AddReadinessCheck<WatchCaches>("kubernetes", caches => caches.IsSynced ? null : caches.WhyNotReady());
        services.AddKafkaAdmins(configuration.GetSection("Kafka").Bind);
        services.AddSingleton<InstalledAuditLog>();
        services.AddAuditIndex(provider => provider.GetRequiredService<InstalledAuditLog>().CreateIndexOptions());
        services.AddUi();

        services.AddLogin(configuration);
        services.AddSingleton(provider => provider.GetRequiredService<KubernetesHttpApi>().AccessReviewer);
        services.AddSingleton<IGrantCandidates, GrantCandidates>();
        services.AddSingleton<GrantReviewer>();
        services.AddSingleton<DenialRefresher>();
        services.AddHostedService(provider => provider.GetRequiredService<DenialRefresher>());
        services.AddSingleton<PermissionCache>();
        services.AddSingleton<RbacViewerResolver>();
        services.AddSingleton<IViewerResolver>(provider => provider.GetRequiredService<RbacViewerResolver>());
        services.AddSingleton<SessionGate>();
    }

    public static void MapConsoleProcess(this WebApplication application)
    {
        application.UseSecurityHeaders();
        application.UseReadOnlyRequests(postPath: LoginRoutes.Logout);
        application.UseRouting();
        application.Use(application.Services.GetRequiredService<PortRouter>().InvokeAsync);
        // This middleware only responds to the OIDC callback, because there is no default scheme.
        application.UseAuthentication();
        application.Use(application.Services.GetRequiredService<SessionGate>().InvokeAsync);
        application.MapGroup("").WithMetadata(new PortRouter.HealthPortRoute()).AllowAnonymous().MapOperations();
        application.MapLogin();
        application.MapUi();
    }

    /// <summary>
    /// Kestrel is configured before the options are validated. It skips invalid ports, so that the validation can report
    /// the problems of all sections together.
    /// </summary>
    private static void ConfigureKestrel(KestrelServerOptions kestrel, ConfigurationManager configuration)
    {
        kestrel.AddServerHeader = false;
        kestrel.Limits.MaxRequestBodySize = 1024;
        var console = configuration.GetSection(ConsoleOptions.Section).Get<ConsoleOptions>() ?? new ConsoleOptions();
        if (!IPEndPoint.TryParse(console.Listen, out var endPoint) || console.HealthPort is < 1 or > IPEndPoint.MaxPort)
            return;
        kestrel.Bind(endPoint.Address, console.HealthPort, _ => { });
        kestrel.Bind(endPoint.Address, endPoint.Port, listen =>
        {
            if (console.HasCertificate)
                listen.UseHttps(new TlsHandshakeCallbackOptions { OnConnection = _ => CreateTlsOptionsAsync(listen) });
        });
    }

    private static ValueTask<SslServerAuthenticationOptions> CreateTlsOptionsAsync(ListenOptions listen) =>
        ValueTask.FromResult(listen.ApplicationServices.GetRequiredService<ConsoleCertificate>().CreateTlsOptions());
}
