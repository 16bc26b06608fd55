using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using static GitOpsKafka.Tests.Unit.Simulation.Kubernetes.Manifests;

namespace GitOpsKafka.Tests.Unit.Worker.Runner;

public sealed class RemovalLoopTests
{
    private readonly SimulatedPlatform _platform = new();
    private readonly Remover _remover;

    public RemovalLoopTests() => _remover = new Remover(_platform);

    [Fact]
    public void Removal_that_waits_for_a_dead_cluster_does_not_delay_another_cluster() =>
        Run(async () =>
        {
            var stuck = await CreateAndDeleteUserAsync("billing", "dead");
            var deferred = await CreateAndDeleteUserAsync("invoices", "dead");
            var healthy = await CreateAndDeleteUserAsync("checkout", "orders");

            Assert.Null(await _platform.Api.GetAsync(healthy, default));
            Assert.Equal(["billing", "checkout"], _remover.Attempts);

            _remover.HasRecovered = true;
            await _platform.WaitAsync(20);

            Assert.Null(await _platform.Api.GetAsync(stuck, default));
            Assert.Null(await _platform.Api.GetAsync(deferred, default));
        });

    private void Run(Func<Task> test) =>
        _platform.Run(async () =>
        {
            await _platform.ApplyAsync(Cluster("orders"));
            await _platform.ApplyAsync(Cluster("dead"));
            var caches = _platform.CreateCaches();
            await using var loops = new BackgroundLoops(caches.RunAsync, token =>
                TestLoops.RunAsync(_remover, caches, _platform.Clock, new WorkerAssignment(), token)
            );

            await test();
        });

    private static KubeObject Cluster(string name) =>
        Of(
            ResourceKinds.Clusters,
            $$"""{"metadata": {"name": "{{name}}", "namespace": "streaming"}, "spec": {"version": "4.2.1"} }"""
        );

    /// <summary>Deletes a new user that has the finalizer, and then waits for half a second.</summary>
    private async Task<ObjectKey> CreateAndDeleteUserAsync(string name, string cluster)
    {
        var user = await _platform.ApplyAsync(
            Of(
                ResourceKinds.Users,
                $$"""
                {"metadata": {"name": "{{name}}", "namespace": "streaming",
                              "finalizers": ["{{MetadataKeys.TeardownFinalizer}}"]},
                 "spec": {"clusterRef": {"name": "{{cluster}}"} } }
                """
            )
        );
        await _platform.Api.DeleteAsync(user.Key, null, default);
        await _platform.WaitAsync(0.5);
        return user.Key;
    }

    /// <summary>Times out after 15 s for the cluster <c>dead</c>, until that cluster has recovered.</summary>
    private sealed class Remover(SimulatedPlatform platform)
        : ServerRemovalLoop(ResourceKinds.Users, platform.Api, new UncachedObserver(platform.Api))
    {
        public List<string> Attempts { get; } = [];

        public bool HasRecovered { get; set; }

        protected override async Task RemoveFromClusterAsync(
            KubeObject live,
            ResourceKey cluster,
            CancellationToken cancellationToken
        )
        {
            Attempts.Add(live.Key.Name);
            if (cluster.Name != "dead" || HasRecovered)
                return;

            await Task.Delay(TimeSpan.FromSeconds(15), platform.Clock, cancellationToken);
            throw new ServerApiException(isRejection: false, "no broker responded in 15 s");
        }

        protected override Task ReportHealthAsync(
            KubeObject live,
            Health health,
            CancellationToken cancellationToken
        ) => Task.CompletedTask;
    }
}
