using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Clients.Faults;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Clients.Leases;
using Microsoft.Extensions.Configuration;

namespace GitOpsKafka.Clients.Hosting;

/// <summary>Registers the clients and endpoints that a standalone process needs.</summary>
public static class AdapterServices
{
    /// <summary>The configuration sections of every process that uses Kubernetes and the event topic.</summary>
    public static ImmutableArray<(string Name, Type Options)> CommonSections { get; } =
    [
        ("Kubernetes", typeof(KubernetesApiOptions)),
        ("Bus", typeof(BusOptions)),
        (EventClusterOptions.Section, typeof(EventClusterOptions)),
    ];

    /// <summary>The configuration sections that <see cref="AddAdapters"/> reads.</summary>
    public static ImmutableArray<(string Name, Type Options)> Sections { get; } =
    [
        .. CommonSections,
        ("Kafka", typeof(KafkaAdminOptions)),
        (LeaderElectionOptions.Section, typeof(LeaderElectionOptions)),
    ];

    /// <summary>
    /// Adds the clients for Kubernetes, Kafka and the event topic, each bound to its configuration section, and the
    /// endpoints of <see cref="Operations"/>.
    /// </summary>
    /// <param name="role">
    /// The prefix of the process's producer names, and its CloudEvents source, such as <c>worker</c>.
    /// </param>
    /// <param name="component">The author of Kubernetes events; null for the role.</param>
    public static IServiceCollection AddAdapters(
        this IServiceCollection services,
        IConfiguration configuration,
        string role,
        string? component = null
    ) =>
        services
            .AddKubernetes(configuration.GetSection("Kubernetes").Bind)
            .AddStatusRejectionReports(component ?? role)
            .AddKubernetesWatches()
            .AddLeaderElection(configuration.GetSection(LeaderElectionOptions.Section))
            .AddKafkaAdmins(configuration.GetSection("Kafka").Bind)
            .AddBus(configuration.GetSection("Bus"))
            .AddEventCluster(configuration)
            .AddEventPublisher(new PublisherName(role, "/" + role))
            .AddFaults(configuration.GetSection(FaultOptions.Section))
            .AddOperations();
}
