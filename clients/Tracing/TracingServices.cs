using Microsoft.Extensions.Configuration;

namespace GitOpsKafka.Clients.Tracing;

/// <summary>Registers the export of traces.</summary>
public static class TracingServices
{
    /// <summary>Adds the export. Call it before you add the hosted services that start spans.</summary>
    /// <param name="configuration">Provides the <c>OTEL_*</c> variables.</param>
    /// <param name="serviceName">The default for <c>OTEL_SERVICE_NAME</c>.</param>
    public static IServiceCollection AddTracing(
        this IServiceCollection services,
        IConfiguration configuration,
        string serviceName
    ) =>
        services.AddHostedService(provider =>
            ActivatorUtilities.CreateInstance<TraceExport>(provider, serviceName, configuration)
        );
}
