using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Tests.Support.Git;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using GitOpsKafka.Tests.Unit.Worker.Applying;
using GitOpsKafka.Worker.Clusters;
using GitOpsKafka.Worker.Clusters.Health;
using GitOpsKafka.Worker.Scheduling;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Tests.Unit.Worker.Status;

/// <summary>Tests a worker that writes the status of clusters on a simulated platform.</summary>
public sealed class ClusterStatusLoopTests
{
    [Fact]
    public void Unreadable_cluster_is_reported_and_does_not_block_other_clusters() =>
        Run(
            async (platform, _) =>
            {
                var broken = World.Cluster().Manifest.ToNode();
                broken["metadata"]!["name"] = "broken";
                broken["spec"]!["config"] = new JsonObject { ["x"] = new JsonObject() };
                var unreadable = KubeObject.Of(World.Cluster().Manifest.Key.Type, broken);
                await platform.ApplyAsync(unreadable);
                await platform.WaitAsync(5);
                await platform.ApplyAsync(World.Cluster().Manifest);
                await platform.WaitAsync(5);

                Assert.Equal("Unreadable", await GetReadyReasonAsync(platform, unreadable.Key));
                Assert.Equal("Progressing", await GetReadyReasonAsync(platform, World.Cluster().Manifest.Key));
                var before = (await platform.Api.GetAsync(unreadable.Key, default))!.ResourceVersion;
                await platform.WaitAsync(60);
                Assert.Equal(before, (await platform.Api.GetAsync(unreadable.Key, default))!.ResourceVersion);
            }
        );

    [Fact]
    public void Failure_is_reported_until_the_nodes_become_ready() =>
        Run(
            async (platform, worker) =>
            {
                var cluster = RollingRestartFixture.Cluster("good");
                platform.Nodes.StartOnly(pod => pod.Key.Name != "orders-brokers-2");

                await worker.GetRequiredService<ChangeHandler>().HandleAsync(Request(cluster), 1, default, default);
                await platform.WaitAsync(5);
                Assert.Equal("DeadlineExceeded", await GetReadyReasonAsync(platform, cluster.Manifest.Key));

                platform.Nodes.StartOnly(_ => true);
                await platform.DeletePodAsync("orders-brokers-2");
                await platform.WaitAsync(40);
                Assert.Equal("AllNodesReady", await GetReadyReasonAsync(platform, cluster.Manifest.Key));

                await platform.DeletePodAsync("orders-brokers-1");
                await platform.WaitAsync(2);
                Assert.Equal("NodesNotReady", await GetReadyReasonAsync(platform, cluster.Manifest.Key));
            }
        );

    [Fact]
    public void Impossible_rebalance_is_reported_until_its_request_is_removed() =>
        Run(
            async (platform, worker) =>
            {
                var (cluster, handler) = (
                    RollingRestartFixture.Cluster("good"),
                    worker.GetRequiredService<ChangeHandler>()
                );
                await handler.HandleAsync(Request(cluster), 1, default, default);
                await platform.Orders.CreateTopicAsync("orders.v1", 6, 3, new Dictionary<string, string>(), default);

                await platform.Api.AnnotateAsync(cluster.Manifest.Key, MetadataKeys.Rebalance, "drain=2");
                await handler.HandleAsync(
                    Request(cluster) with
                    {
                        ChangeId = (await ShortLivedWorker.PlanAsync(platform, cluster))!.Id,
                    },
                    1,
                    default,
                    default
                );
                await platform.WaitAsync(5);
                Assert.Equal("BrokersCannotBeDrained", await GetReadyReasonAsync(platform, cluster.Manifest.Key));

                await platform.Api.AnnotateAsync(cluster.Manifest.Key, MetadataKeys.Rebalance, null);
                await platform.WaitAsync(5);
                Assert.Equal("AllNodesReady", await GetReadyReasonAsync(platform, cluster.Manifest.Key));
            }
        );

    /// <summary>Git reverts to the live state, so no field differs.</summary>
    [Fact]
    public void Rejected_change_is_reported_until_it_is_reverted() =>
        Run(
            async (platform, worker) =>
            {
                var (cluster, handler) = (
                    RollingRestartFixture.Cluster("good"),
                    worker.GetRequiredService<ChangeHandler>()
                );
                await handler.HandleAsync(Request(cluster), 1, default, default);

                platform.Api.UseAdmission(review => DeniedDeleteTests.Respond(review, isAllowed: false));
                await handler.HandleAsync(
                    ChangeRequests.Of(RollingRestartFixture.Cluster("kafka:better")),
                    1,
                    default,
                    default
                );
                platform.Api.UseAdmission(null);
                await platform.WaitAsync(60);
                Assert.Equal("Invalid", await GetReadyReasonAsync(platform, cluster.Manifest.Key));

                var observer = worker.GetRequiredService<ClusterReader>();
                var change = Planner.PlanOne(
                    cluster,
                    World.Commit,
                    await observer.WithSettingsAsync(
                        await observer.ObserveClusterAsync(cluster.Manifest.Key, default),
                        cluster.Key,
                        default
                    )
                );
                Assert.Empty(change!.Effects);
                await handler.HandleAsync(ChangeRequests.Of(cluster, change.Id), 1, default, default);
                await platform.WaitAsync(5);
                Assert.Equal("AllNodesReady", await GetReadyReasonAsync(platform, cluster.Manifest.Key));
            }
        );

    [Fact]
    public void Only_the_worker_assigned_to_the_cluster_writes_its_status() =>
        Run(
            async (platform, worker) =>
            {
                var (assignment, tracker) = (
                    worker.GetRequiredService<WorkerAssignment>(),
                    worker.GetRequiredService<WorkTracker>()
                );
                var cluster = World.Cluster();
                assignment.Update([], 12);
                tracker.Set(cluster.Key, new Work("what another worker does by now"));
                await platform.ApplyAsync(cluster.Manifest);
                await platform.WaitAsync(5);
                Assert.Null((await platform.Api.GetAsync(cluster.Manifest.Key, default))!.At("status", "conditions"));
                Assert.Null(tracker.Get(cluster.Key));

                assignment.Update([.. Enumerable.Range(0, 12)], 12);
                await platform.WaitAsync(5);
                Assert.Equal("Progressing", await GetReadyReasonAsync(platform, cluster.Manifest.Key));
            }
        );

    /// <summary>
    /// The worker may lack the RBAC permission to write the status, and that may go unfixed overnight.
    /// </summary>
    [Fact]
    public void Rejected_status_write_is_retried_and_logged_once()
    {
        var log = new MemoryLog<WorkQueue>();
        StatusForbiddenKubernetes? forbidding = null;
        Run(
            async (platform, _) =>
            {
                await platform.ApplyAsync(World.Cluster().Manifest);
                await platform.WaitAsync(60);
            },
            (platform, services) =>
                services
                    .AddSingleton<ILogger<WorkQueue>>(log)
                    .AddSingleton<IKubernetesApi>(forbidding = new StatusForbiddenKubernetes(platform.Api))
        );

        Assert.InRange(forbidding!.Rejections, 10, 60);
        Assert.Contains(
            "Failed to update the status of KafkaCluster/streaming/orders",
            Assert.Single(log.Lines),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Lost_machine_is_named_with_the_next_step_until_it_returns() =>
        Run(
            async (platform, worker) =>
            {
                var cluster = RollingRestartFixture.Cluster("good");
                var pod = new ObjectKey(ResourceType.Pods, "streaming", "orders-brokers-1");
                await worker.GetRequiredService<ChangeHandler>().HandleAsync(Request(cluster), 1, default, default);

                platform.Nodes.FailNode(pod);
                await platform.WaitAsync(20);
                Assert.EndsWith(
                    "; cause: machine node-1 of pod orders-brokers-1 is not ready; next step: restore the machine or, "
                        + "if it is lost, follow 'gitopskafka docs guides/node-maintenance.md#a-machine-is-lost'",
                    (await GetReadyAsync(platform, cluster.Manifest.Key)).GetProperty("message").ToString(),
                    StringComparison.Ordinal
                );

                platform.Nodes.RestoreNode(pod);
                await platform.WaitAsync(60);
                Assert.Equal(
                    "3 nodes are ready",
                    (await GetReadyAsync(platform, cluster.Manifest.Key)).GetProperty("message").ToString()
                );
            }
        );

    [Fact]
    public void Pod_that_cannot_be_created_is_explained_until_it_exists()
    {
        const string Denial = "pods \"orders-brokers-2\" is forbidden: unable to validate against any constraint";
        MissingPodKubernetes api = null!;
        Run(
            async (platform, worker) =>
            {
                var cluster = RollingRestartFixture.Cluster("good");
                var handler = worker.GetRequiredService<ChangeHandler>();
                var change = handler.HandleAsync(Request(cluster), 1, default, default);
                await platform.WaitAsync(5);
                var uid = (await platform.GetStatefulSetAsync()).Uid;
                await RecordFailedCreateAsync(platform, uid, "10:00:00", "an earlier cause");
                await RecordFailedCreateAsync(platform, uid, "10:00:01", Denial);
                await RecordFailedCreateAsync(platform, "another-uid", "10:00:02", "the cause of another StatefulSet");

                await platform.WaitAsync(30);
                Assert.Contains($"cannot be created: {Denial};", await GetMessageAsync(), StringComparison.Ordinal);
                await change;
                await platform.WaitAsync(30);
                Assert.Equal("DeadlineExceeded", await GetReadyReasonAsync(platform, cluster.Manifest.Key));
                Assert.Equal(2, (await GetMessageAsync()).Split(Denial).Length);

                api.MissingPod = null;
                await platform.DeletePodAsync("orders-brokers-2");
                await platform.WaitAsync(60);
                var lists = api.EventLists;
                await platform.WaitAsync(60);
                Assert.Equal(("3 nodes are ready", lists), (await GetMessageAsync(), api.EventLists));

                async Task<string> GetMessageAsync() =>
                    (await GetReadyAsync(platform, cluster.Manifest.Key)).GetProperty("message").ToString();
            },
            (platform, services) =>
            {
                api = new MissingPodKubernetes(platform.Api) { MissingPod = "orders-brokers-2" };
                var caches = platform.CreateCaches(api);
                services.AddSingleton<IKubernetesApi>(api).Replace(ServiceDescriptor.Singleton(caches));
            }
        );
    }

    private static Task RecordFailedCreateAsync(SimulatedPlatform platform, string uid, string time, string message)
    {
        var json = new JsonObject
        {
            ["apiVersion"] = "v1",
            ["kind"] = "Event",
            ["metadata"] = new JsonObject { ["name"] = $"orders-brokers.{time[^2..]}", ["namespace"] = "streaming" },
            ["involvedObject"] = new JsonObject { ["kind"] = "StatefulSet", ["uid"] = uid },
            ["reason"] = "FailedCreate",
            ["message"] = message,
            ["lastTimestamp"] = $"2026-03-01T{time}Z",
        };
        return platform.Api.CreateAsync(KubeObject.Of(ResourceType.Events, json), default);
    }

    private static PlatformEvent.ChangeRequested Request(DesiredResource cluster) =>
        ChangeRequests.Of(cluster, "change-1", ChangeOperation.Create);

    /// <summary>Runs the test while the loop is running.</summary>
    /// <param name="configure">Registers services that replace the default ones.</param>
    private static void Run(
        Func<SimulatedPlatform, IServiceProvider, Task> test,
        Action<SimulatedPlatform, IServiceCollection>? configure = null
    )
    {
        var platform = new SimulatedPlatform();
        platform.Run(async () =>
        {
            var services = platform
                .WorkerServices()
                .AddSingleton<HealthResultCache>()
                .AddSingleton<ClusterStatusLoop>();
            configure?.Invoke(platform, services);
            await using var worker = services.BuildServiceProvider();
            await using var loops = new BackgroundLoops(
                worker.GetRequiredService<WatchCaches>().RunAsync,
                worker.RunLoopAsync<ClusterStatusLoop>,
                worker.RunLoopAsync<PodProblemLoop>
            );
            await test(platform, worker);
        });
    }

    /// <summary>Returns the reason of the cluster's Ready condition.</summary>
    private static async Task<string?> GetReadyReasonAsync(SimulatedPlatform platform, ObjectKey cluster) =>
        (await GetReadyAsync(platform, cluster)).GetProperty("reason").GetString();

    private static async Task<JsonElement> GetReadyAsync(SimulatedPlatform platform, ObjectKey cluster) =>
        (await platform.Api.GetAsync(cluster, default))!
            .At("status", "conditions")!
            .Value.EnumerateArray()
            .Single(condition => condition.GetProperty("type").ValueEquals("Ready"));
}
