using GitOpsKafka.Cli.Simulation.Connect;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using GitOpsKafka.Worker.Connect;
using GitOpsKafka.Worker.Connectors;
using Microsoft.Extensions.DependencyInjection;
using static GitOpsKafka.Tests.Unit.Simulation.Kubernetes.Manifests;

namespace GitOpsKafka.Tests.Unit.Worker.Connect;

/// <summary>
/// A simulated platform with a KafkaCluster and Kafka Connect pods, and the GitOpsKafka workers that manage them.
/// </summary>
internal sealed class ConnectFixture
{
    public static readonly ObjectKey Connector = World.Connector().Manifest.Key;

    private readonly SimulatedPlatform _platform = new();
    private readonly SimulatedConnects _connects;
    private int _changeCount;

    public ConnectFixture() => _connects = new SimulatedConnects(_platform.Api);

    /// <summary>The simulated Kafka Connect cluster that runs in the pods.</summary>
    public SimulatedConnect ConnectCluster => _connects.Group(World.Connect().Key);

    public void Run(Func<Task> test) =>
        _platform.Run(async () =>
        {
            await _platform.ApplyAsync(OrdersCluster("""{"version": "4.2.1"}"""));
            await test();
        });

    public Task WaitAsync(double seconds) => _platform.WaitAsync(seconds);

    public Task<KubeObject?> FindAsync(ObjectKey key) => _platform.Api.GetAsync(key, default);

    public Task DeleteAsync(ObjectKey key) => _platform.Api.DeleteConfirmedAsync(key);

    /// <summary>Requests a restart of the connector, as <c>kubectl annotate</c> would.</summary>
    public Task RequestRestartAsync(string reason) =>
        _platform.Api.PatchAsync(
            Connector,
            Patch($$"""{"metadata": {"annotations": {"gitopskafka.io/restart-for": "{{reason}}"} } }"""),
            "kubectl-annotate",
            default
        );

    /// <summary>Applies one change with a new worker.</summary>
    /// <param name="onWrite">Called before each write to Kubernetes.</param>
    /// <param name="rewrite">
    /// Mutates each written object, as an admission policy would. Null leaves objects unchanged.
    /// </param>
    public async Task<Outcome> ApplyAsync(
        DesiredResource desired,
        Action<string>? onWrite = null,
        Func<KubeObject, KubeObject>? rewrite = null
    )
    {
        await using var services = CreateServices(
                new Tests.Unit.Worker.Applying.InterceptingKubernetesApi(_platform.Api, onWrite, null)
                {
                    Mutate = rewrite ?? (written => written),
                }
            )
            .BuildServiceProvider();
        return await services.ApplyAsync(ChangeRequests.Of(desired, $"change-{++_changeCount}"), desired);
    }

    /// <summary>
    /// Runs the test while a worker's loops report the status of connectors and remove deleted connectors.
    /// </summary>
    public async Task RunWithLoopsAsync(Func<Task> test)
    {
        var caches = _platform.CreateCaches();
        await using var services = CreateServices(_platform.Api)
            .AddSingleton(caches)
            .AddSingleton<ConnectLoop>()
            .AddSingleton<ConnectorRemovalLoop>()
            .BuildServiceProvider();
        await using var loops = new BackgroundLoops(
            caches.RunAsync,
            services.RunLoopAsync<ConnectLoop>,
            services.RunLoopAsync<MissingParentLoop>,
            services.RunLoopAsync<ConnectorRemovalLoop>
        );
        await test();
    }

    private IServiceCollection CreateServices(IKubernetesApi api) =>
        _platform.WorkerServices(api).AddSingleton<IConnectApiProvider>(_connects);
}
