using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Clients.Leases;
using GitOpsKafka.Core.EventClusters;
using GitOpsKafka.Reconciler.EventClusters;
using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Tests.Unit.EventClusters;
using GitOpsKafka.Worker.Consuming;
using GitOpsKafka.Worker.EventClusters;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Compatibility;

/// <summary>
/// Adds what only an installation has: the Leases and the event cluster. The simulated nodes of that cluster store no
/// records, so the event topic stays in the mock broker.
/// </summary>
internal static class ReleaseInstallation
{
    public static EventCluster EventCluster { get; } = SampleEventCluster.Create(new() { Replicas = 1 });

    public static void AddTo(IServiceCollection services)
    {
        var configuration = new ConfigurationBuilder()
            .AddInMemoryCollection(
                new Dictionary<string, string?>
                {
                    ["EventCluster:Namespace"] = EventCluster.Namespace,
                    ["LeaderElection:Enabled"] = "true",
                    ["LeaderElection:Namespace"] = EventCluster.Namespace,
                    ["LeaderElection:Identity"] = "pod-0",
                    ["LeaderElection:LeaseDuration"] = "00:01:00",
                }
            )
            .Build();
        services
            .AddLeaderElection(configuration.GetSection(LeaderElectionOptions.Section))
            .AddSingleton<Leadership>()
            .AddHostedService(provider =>
                ActivatorUtilities.CreateInstance<OwnershipFallback>(provider, new PumpOptions().GroupId)
            )
            .AddSingleton(EventCluster)
            .AddEventClusterOutbox(configuration)
            .AddEventClusterManager();
    }
}
