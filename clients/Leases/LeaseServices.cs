using GitOpsKafka.Clients.Kubernetes;
using Microsoft.Extensions.Configuration;

namespace GitOpsKafka.Clients.Leases;

/// <summary>Registers the services for leader election.</summary>
public static class LeaseServices
{
    /// <summary>Adds <see cref="LeaderElection"/>, which needs the Kubernetes client.</summary>
    /// <param name="section">Bound to <see cref="LeaderElectionOptions"/> and validated at startup.</param>
    public static IServiceCollection AddLeaderElection(this IServiceCollection services, IConfiguration section)
    {
        services
            .AddOptionsWithValidateOnStart<LeaderElectionOptions, LeaderElectionOptionsValidator>()
            .Bind(section)
            .PostConfigure<IServiceProvider>(SetDefaultNamespace);
        return services.AddSingleton<LeaderElection>();
    }

    private static void SetDefaultNamespace(LeaderElectionOptions options, IServiceProvider provider)
    {
        if (options.Enabled && string.IsNullOrEmpty(options.Namespace))
            options.Namespace = provider.GetRequiredService<KubernetesHttpApi>().DefaultNamespace;
    }
}
