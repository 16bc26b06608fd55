using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Reconciler;
using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Worker;
using Microsoft.Extensions.Configuration;

namespace GitOpsKafka.Cli.Run;

/// <summary>
/// Registers the reconciler and the worker in one process, where they share one event producer. The caller registers
/// the Kubernetes and Kafka clients.
/// </summary>
internal static class AllInOne
{
    public static IServiceCollection AddAllInOne(this IServiceCollection services, IConfiguration configuration) =>
        services
            .AddKubernetesWatches()
            .AddBus(configuration.GetSection("Bus"))
            .AddEventPublisher(new PublisherName("gitopskafka", "/gitopskafka"))
            .AddReconciler(configuration)
            .AddWorker(configuration)
            .AddReadinessCheck<ReconcileLoop>("reconciler", loop => loop.WhyNotReady());

    /// <summary>Converts event topic options to the configuration keys of the <c>Bus</c> section.</summary>
    public static Dictionary<string, string?> ConfigurationOf(BusOptions bus)
    {
        var configuration = new Dictionary<string, string?>(StringComparer.Ordinal)
        {
            ["Bus:BootstrapServers"] = bus.BootstrapServers,
            ["Bus:Topic"] = bus.Topic,
            ["Bus:SpoolDirectory"] = bus.SpoolDirectory,
            ["Bus:CreateTopic"] = bus.CreateTopic.ToString(),
        };
        foreach (var (name, value) in bus.Kafka)
            configuration[$"Bus:Kafka:{name}"] = value;
        return configuration;
    }
}
