using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using GitOpsKafka.Worker.Clusters;
using GitOpsKafka.Worker.Clusters.Health;
using GitOpsKafka.Worker.Clusters.Operations;
using GitOpsKafka.Worker.Clusters.Quorums;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Worker;

/// <summary>Runs a worker, including its status loop, for one change of a cluster and a short time afterward.</summary>
internal static class ShortLivedWorker
{
    /// <summary>Returns the change that the reconciler would request, or null if the cluster is in sync.</summary>
    public static async Task<Change?> PlanAsync(SimulatedPlatform platform, DesiredResource desired)
    {
        await using var provider = platform.WorkerServices().BuildServiceProvider();
        var (reader, key) = (provider.GetRequiredService<ClusterReader>(), desired.Manifest.Key);
        var observed = await reader.ObserveWithOperationsAsync(key, known: null, default);

        // No loop runs that would create the record of an annotation.
        if (observed.Find(key) is { } live && AnnotatedRequest.In(live).Any())
        {
            await provider.GetRequiredService<ClusterOperations>().UpdateAsync(live, observed, default);
            observed = await reader.ObserveWithOperationsAsync(key, live, default);
        }

        return Planner.PlanOne(desired, World.Commit, observed);
    }

    /// <summary>Applies one change with the platform's own clients.</summary>
    public static Task<Outcome> ApplyAsync(
        SimulatedPlatform platform,
        DesiredResource desired,
        Change? change = null,
        IEventPublisher? publisher = null
    ) => ApplyAsync(platform, platform.Api, platform.Kafka, desired, change, publisher);

    /// <summary>Applies one change and lets the loops run for another 10 seconds.</summary>
    /// <param name="change">The planned change, or null to apply the whole desired resource.</param>
    /// <param name="publisher">The event publisher, or null to discard the events.</param>
    public static async Task<Outcome> ApplyAsync(
        SimulatedPlatform platform,
        IKubernetesApi kubernetes,
        IKafkaAdminProvider kafka,
        DesiredResource desired,
        Change? change = null,
        IEventPublisher? publisher = null,
        CancellationToken superseded = default
    )
    {
        await using var provider = platform
            .WorkerServices(kubernetes, kafka)
            .AddSingleton(publisher ?? new NullEventPublisher())
            .AddSingleton<HealthResultCache>()
            .AddSingleton<ClusterStatusLoop>()
            .AddSingleton<QuorumLoop>()
            .BuildServiceProvider();
        await using var loops = new BackgroundLoops(
            provider.GetRequiredService<WatchCaches>().RunAsync,
            provider.RunLoopAsync<ClusterStatusLoop>,
            provider.RunLoopAsync<QuorumLoop>
        );
        var outcome = await provider.ApplyAsync(
            ChangeRequests.Of(desired, change?.Id) with
            {
                Deltas = change?.Deltas ?? [],
            },
            desired,
            superseded
        );
        await platform.WaitAsync(10);
        return outcome;
    }
}
