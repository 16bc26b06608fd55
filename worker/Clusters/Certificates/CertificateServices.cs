using GitOpsKafka.Clients.PortForwarding;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace GitOpsKafka.Worker.Clusters.Certificates;

/// <summary>Registers the services that manage cluster certificates.</summary>
internal static class CertificateServices
{
    /// <summary>Adds the services that issue certificates before the nodes are created, and renew them later.</summary>
    public static IServiceCollection AddCertificates(this IServiceCollection services, IConfiguration section)
    {
        services.AddOptionsWithValidateOnStart<CertificateOptions, CertificateOptionsValidator>().Bind(section);
        services.AddSingleton(provider => provider.GetRequiredService<IOptions<CertificateOptions>>().Value.Times);
        services.TryAddSingleton<ITlsProbe>(provider => new TlsProbe(
            provider.GetRequiredService<TimeProvider>(),
            provider.GetRequiredService<IOptions<CertificateOptions>>().Value.ProbeTimeout,
            provider.GetService<PortForwarder>()
        ));
        services.TryAddSingleton<CertificateMetrics>();
        return services
            .AddSingleton<CertificateReconciler>()
            .AddSingleton<ServedCertificateReader>()
            .AddSingleton<BrokerCertificateReloader>()
            .AddSingleton<CertificateRestartAnnotator>()
            .AddSingleton<CaRotationStarter>()
            .AddSingleton<CertificateWarnings>()
            .AddLoop<CertificateLoop>();
    }
}
