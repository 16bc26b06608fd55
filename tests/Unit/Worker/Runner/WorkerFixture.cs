using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using GitOpsKafka.Tests.Unit.Worker.Clusters.Teardowns;
using Microsoft.Extensions.DependencyInjection;
using static GitOpsKafka.Tests.Unit.Simulation.Kubernetes.Manifests;

namespace GitOpsKafka.Tests.Unit.Worker.Runner;

/// <summary>A simulated cluster and one worker whose watch caches are running.</summary>
internal sealed class WorkerFixture : IEventPublisher
{
    private ChangeHandler? _handler;

    public WorkerFixture() => Api = new CountingKubernetes(Platform.Api, Platform.Clock);

    public SimulatedPlatform Platform { get; } = new();

    /// <summary>The client of the worker. The caches do not use it.</summary>
    public CountingKubernetes Api { get; }

    /// <summary>The spec of the cluster. By default, it has authorization and a SCRAM listener.</summary>
    public string ClusterSpec { get; init; } =
        """{"version": "4.2.1", "authorization": {"type": "simple"}, "listeners": [{"name": "login", "port": 9093, "authentication": {"type": "scram-sha-512"} }] }""";

    public List<PlatformEvent> Events { get; } = [];

    /// <summary>A type whose cache stays as it was when the worker started; null if all caches are current.</summary>
    public ResourceType? StaleType { get; init; }

    /// <param name="prepare">Runs before the worker starts.</param>
    public void Run(Func<IServiceProvider, WatchCaches, Task> test, Func<Task>? prepare = null) =>
        Platform.Run(async () =>
        {
            await Platform.ApplyAsync(OrdersCluster(ClusterSpec));
            await Platform.ApplyAsync(Brokers());
            await Platform.WaitAsync(15);
            if (prepare is not null)
                await prepare();

            IKubernetesApi watched = StaleType is null
                ? Platform.Api
                : new StaleWatchKubernetes(Platform.Api, StaleType) { HasInitialList = true };
            var caches = Platform.CreateCaches(watched);
            await using var worker = Platform
                .WorkerServices(Api)
                .AddSingleton(caches)
                .AddSingleton<IEventPublisher>(this)
                .BuildServiceProvider();
            _handler = worker.GetRequiredService<ChangeHandler>();
            using var stop = new CancellationTokenSource();
            var watching = caches.RunAsync(stop.Token);
            await caches.WaitForSyncAsync(default);

            await test(worker, caches);

            stop.Cancel();
            await watching;
        });

    /// <summary>Delivers the change of a commit to the worker.</summary>
    public Task HandleAsync(DesiredResource desired, long sequence = 1) =>
        _handler!.HandleAsync(RequestOf(desired, sequence), 1, default, default);

    /// <summary>Applies the change of a commit with another worker.</summary>
    public async Task ApplyElsewhereAsync(DesiredResource desired, long sequence)
    {
        await using var other = Platform.WorkerServices().BuildServiceProvider();
        Assert.IsType<Outcome.Applied>(await other.ApplyAsync(RequestOf(desired, sequence), desired));
    }

    public Task<KubeObject?> FindAsync(DesiredResource desired) => Platform.Api.GetAsync(desired.Manifest.Key, default);

    public Task PublishAsync(IReadOnlyList<PlatformEvent> events, CancellationToken cancellationToken)
    {
        Events.AddRange(events);
        return Task.CompletedTask;
    }

    private static PlatformEvent.ChangeRequested RequestOf(DesiredResource desired, long sequence) =>
        ChangeRequests.Of(desired) with
        {
            Cause = CauseData.Of(new Cause.FromCommit(World.Commit with { Sequence = sequence })),
        };
}
