using System.Diagnostics.Metrics;
using GitOpsKafka.Backup.Capture;
using GitOpsKafka.Backup.Capture.Monitoring;
using GitOpsKafka.Clients.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace GitOpsKafka.Backup.Hosting;

/// <summary>Registers the services and the routes of a backup pod or a restore pod.</summary>
internal static class BackupServices
{
    public static void AddBackupProcess(this WebApplicationBuilder builder)
    {
        var services = builder.Services;
        services
            .AddOptionsWithValidateOnStart<JobOptions, JobOptionsValidator>()
            .Bind(builder.Configuration.GetSection(JobOptions.Section));
        services.TryAddSingleton(TimeProvider.System);
        services
            .AddOperations()
            .AddSingleton<LoopSupervisor>()
            .AddSingleton<JobContext>()
            .AddSingleton<CaptureMetrics>()
            .AddSingleton<JobService>()
            .AddSingleton<JobEndpoints>()
            .AddHostedService(provider => provider.GetRequiredService<JobService>());
        builder.WebHost.UseKestrelHttpsConfiguration();
        services
            .AddOptions<KestrelServerOptions>()
            .Configure<IServiceProvider>(
                (kestrel, provider) =>
                    kestrel.ConfigureHttpsDefaults(https =>
                        https.ServerCertificateSelector = (_, _) =>
                            provider.GetRequiredService<JobContext>().Token.GetCertificate()
                    )
            );
    }

    /// <summary>Maps the routes. The pod is ready whenever it runs, so that the worker can read a fault.</summary>
    public static void MapBackup(this WebApplication application)
    {
        var endpoints = application.Services.GetRequiredService<JobEndpoints>();
        var job = application.Services.GetRequiredService<JobService>().Job;
        JobGauges.Register(application.Services.GetRequiredService<IMeterFactory>(), job);
        application.MapPost(BackupJob.SyncRoute, (HttpRequest request) => endpoints.SyncAsync(request));
        application.MapPost(CopyRequest.Route, (HttpRequest request) => endpoints.CopyAsync(request));
        application.MapOperations();
    }
}
