using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using Microsoft.Extensions.DependencyInjection;
using static GitOpsKafka.Tests.Unit.Simulation.Kubernetes.Manifests;

namespace GitOpsKafka.Tests.Unit.Worker.Schemas;

/// <summary>A simulated cluster with a schema registry, and the workers that manage the registry.</summary>
internal sealed class RegistryFixture
{
    private readonly SimulatedPlatform _platform = new();
    private int _changeCount;

    /// <summary>The simulated registry, which responds while at least one of its pods is ready.</summary>
    public ISchemaRegistry Registry => _platform.Kafka.ForRegistry(World.Registry().Key);

    public void Run(Func<Task> test) =>
        _platform.Run(async () =>
        {
            await _platform.ApplyAsync(OrdersCluster("""{"version": "4.2.1"}"""));
            await _platform.ApplyAsync(Brokers());
            await ApplyAsync(World.Registry());
            await _platform.WaitAsync(15);
            await test();
        });

    public Task<KubeObject?> FindAsync(ObjectKey key) => _platform.Api.GetAsync(key, default);

    /// <summary>Applies one change with a new worker.</summary>
    public async Task<Outcome> ApplyAsync(DesiredResource desired)
    {
        await using var services = CreateWorker();
        return await services.ApplyAsync(ChangeRequests.Of(desired, $"change-{++_changeCount}"), desired);
    }

    /// <summary>Deletes the resource, as a commit that removes its manifest would.</summary>
    public async Task<Outcome> PruneAsync(DesiredResource desired)
    {
        await using var services = CreateWorker();
        var change = Planner.PlanDelete(
            desired.Key,
            World.Commit,
            await services.GetRequiredService<UncachedObserver>().ObserveResourceAsync(desired.Manifest.Key, default)
        )!;
        return await services
            .GetRequiredService<ChangeRunner>()
            .DeleteAsync(ChangeRequests.Of(desired, change.Id, ChangeOperation.Delete), default, default);
    }

    private ServiceProvider CreateWorker() => _platform.WorkerServices().BuildServiceProvider();
}
