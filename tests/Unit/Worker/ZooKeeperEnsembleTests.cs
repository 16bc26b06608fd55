using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Worker.Clusters;
using GitOpsKafka.Worker.Clusters.Upgrades;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Worker;

/// <summary>
/// Tests a worker with a cluster that stores its metadata in ZooKeeper. The tests create the pods and set their status.
/// </summary>
public sealed class ZooKeeperEnsembleTests : IAsyncDisposable
{
    private static readonly DesiredResource Cluster = World.InZooKeeper();

    private readonly FakeTimeProvider _clock = new();
    private readonly SimulatedKubernetes _api;
    private readonly ServiceProvider _services;

    public ZooKeeperEnsembleTests()
    {
        _api = new SimulatedKubernetes(_clock, new Random(1));
        _services = TestWorkerServices
            .Create(_api, new SimulatedKafka(_api, _clock), _clock)
            .AddSingleton<ClusterIdLoop>()
            .BuildServiceProvider();
    }

    public ValueTask DisposeAsync() => _services.DisposeAsync();

    [Fact]
    public async Task Brokers_are_created_once_the_ensemble_has_a_ready_majority()
    {
        await ApplyOneStepAsync();
        await ApplyOneStepAsync();
        Assert.NotNull(await GetStatefulSetAsync("orders-zookeeper"));
        Assert.Null(await GetStatefulSetAsync("orders-brokers"));

        await CreateReadyPodsAsync("orders-zookeeper", 2);
        await ApplyOneStepAsync();

        Assert.NotNull(await GetStatefulSetAsync("orders-brokers"));
    }

    [Fact]
    public async Task Cluster_id_is_queried_from_Kafka_once_a_broker_is_ready()
    {
        await ApplyOneStepAsync();
        await ApplyOneStepAsync();
        await CreateReadyPodsAsync("orders-zookeeper", 3);
        await ApplyOneStepAsync();
        var (facts, caches) = (
            _services.GetRequiredService<MetadataFactsCache>(),
            _services.GetRequiredService<WatchCaches>()
        );
        var changed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        facts.Changed += _ => changed.SetResult();
        using var stop = new CancellationTokenSource();
        var running = Task.WhenAll(caches.RunAsync(stop.Token), _services.RunLoopAsync<ClusterIdLoop>(stop.Token));
        await caches.WaitForSyncAsync(default);
        Assert.False(changed.Task.IsCompleted);

        await CreateReadyPodsAsync("orders-brokers", 1);
        await changed.Task.WaitAsync(TimeSpan.FromSeconds(30));

        var live = (await _api.GetAsync(Cluster.Manifest.Key, default))!;
        Assert.Equal($"made-by-kafka-{live.Uid}", facts.GetUnreported(live)?.ClusterId);
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
    }

    /// <summary>
    /// Applies a change that is already superseded, so each call takes one step: first the KafkaCluster, then the
    /// objects rendered from it.
    /// </summary>
    private async Task ApplyOneStepAsync()
    {
        using var superseded = new CancellationTokenSource();
        await superseded.CancelAsync();
        Assert.IsType<Outcome.Superseded>(
            await _services.ApplyAsync(
                ChangeRequests.Of(Cluster, "change-1", ChangeOperation.Create),
                Cluster,
                superseded.Token
            )
        );
    }

    private async Task CreateReadyPodsAsync(string statefulSet, int count)
    {
        var owner = (await GetStatefulSetAsync(statefulSet))!;
        for (var ordinal = 0; ordinal < count; ordinal++)
        {
            var (name, role) = ($"{statefulSet}-{ordinal}", owner.Label(MetadataKeys.Role));
            await _api.ApplyAsync(
                Pod(
                    $$"""
                    {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "{{name}}", "namespace": "streaming",
                      "labels": {"gitopskafka.io/cluster": "orders", "gitopskafka.io/role": "{{role}}"},
                      "ownerReferences": [{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "{{statefulSet}}", "uid": "{{owner.Uid}}", "controller": true}]},
                     "spec": {"containers": [{"name": "kafka", "image": "apache/kafka:3.9.2"}] } }
                    """
                ),
                new ApplyOptions("kubelet"),
                default
            );
            await _api.ApplyStatusAsync(
                Pod(
                    $$"""
                    {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "{{name}}", "namespace": "streaming"}, "status": {"conditions": [{"type": "Ready", "status": "True"}] } }
                    """
                ),
                new ApplyOptions("kubelet-status"),
                default
            );
        }
    }

    private Task<KubeObject?> GetStatefulSetAsync(string name) =>
        _api.GetAsync(new ObjectKey(ResourceType.StatefulSets, "streaming", name), default);

    private static KubeObject Pod(string json) => KubeObject.Of(ResourceType.Pods, JsonElement.Parse(json));
}
