using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using GitOpsKafka.Tests.Unit.Worker.Applying;
using GitOpsKafka.Worker.Clusters.Teardowns;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Teardowns;

/// <summary>
/// Tests a cluster of three controllers and three brokers. The brokers' volumes are deleted with the cluster, and pods
/// take 5 s to terminate.
/// </summary>
public sealed class TeardownLoopTests
{
    private static readonly DesiredResource Cluster = World.ClusterOf(
        """
        "version":"4.2.1",
        "controllers":{"replicas":3,"storage":{"volumes":[{"id":0,"size":"1Gi"}]} },
        "brokers":{"replicas":3,"storage":{"volumes":[{"id":0,"size":"1Gi"}],"reclaimPolicy":"Delete"} }
        """
    );

    private static readonly ObjectKey Key = Cluster.Manifest.Key;

    private readonly List<string> _reportedSteps = [];

    [Fact]
    public void Manual_deletion_stops_brokers_before_controllers_and_keeps_retained_volumes() =>
        Run(async platform =>
        {
            await using var worker = new RunningWorker(platform, platform.Api);
            await platform.Api.DeleteAsync(Key, null, default);
            await platform.WaitAsync(4);
            Assert.Equal(6, (await GetPodNamesAsync(platform)).Length);
            Assert.Equal(
                "brokers: 0 of 3 deleted; waiting for Pod orders-brokers-0, Pod orders-brokers-1, Pod orders-brokers-2",
                await GetStatusMessageAsync(platform)
            );
            await platform.WaitAsync(3);
            Assert.Equal(
                ["orders-controllers-0", "orders-controllers-1", "orders-controllers-2"],
                await GetPodNamesAsync(platform)
            );
            Assert.StartsWith("controllers: 0 of 3 deleted", await GetStatusMessageAsync(platform));
            await platform.WaitAsync(6);

            await AssertDeletedAsync(platform);
            Assert.Equal(
                ["ObjectsWritten", "DeletingBrokers", "DeletingControllers", "DeletingVolumes", "TornDown"],
                await GetEventReasonsAsync(platform)
            );
        });

    /// <summary>This happens when a cluster is deleted while its pods are being created.</summary>
    [Fact]
    public void Teardown_waits_for_pods_that_are_not_yet_in_the_cache() =>
        Run(async platform =>
        {
            await using var worker = new RunningWorker(
                platform,
                new StaleWatchKubernetes(platform.Api, ResourceType.Pods)
            );
            await platform.Api.DeleteAsync(Key, null, default);
            await platform.WaitAsync(4);
            Assert.Equal(6, (await GetPodNamesAsync(platform)).Length);
            await platform.WaitAsync(30);

            await AssertDeletedAsync(platform);
        });

    [Fact]
    public void Deletion_by_commit_is_applied_once_the_teardown_is_complete() =>
        Run(async platform =>
        {
            await using var worker = new RunningWorker(platform, platform.Api);
            var startedAt = platform.Clock.GetUtcNow();

            var outcome = Assert.IsType<Outcome.Applied>(await DeleteAsync(platform, worker));

            Assert.InRange((platform.Clock.GetUtcNow() - startedAt).TotalSeconds, 10, 20);
            Assert.False(outcome.IsResumed);
            Assert.Contains(
                "controllers: 0 of 3 deleted; waiting for Pod orders-controllers-0, Pod "
                    + "orders-controllers-1, Pod orders-controllers-2",
                _reportedSteps
            );
            await AssertDeletedAsync(platform);
        });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Next_worker_finishes_the_teardown_after_a_crash_at_any_write(bool crashAfterWrite)
    {
        var crashes = new List<string>();
        for (var number = 1; crashes.Count == number - 1; number++)
        {
            Run(async platform =>
            {
                var (writes, crashAt) = (0, number);
                void Crash(string write)
                {
                    if (!write.Contains("status", StringComparison.Ordinal) && ++writes == crashAt)
                        throw new SimulatedCrashException(write);
                }

                await platform.Api.DeleteAsync(Key, null, default);
                await using (
                    var worker = new RunningWorker(
                        platform,
                        new InterceptingKubernetesApi(
                            platform.Api,
                            crashAfterWrite ? null : Crash,
                            crashAfterWrite ? Crash : null
                        )
                    )
                )
                    await Task.WhenAny(worker.Completion, platform.WaitAsync(60));
                if (writes >= crashAt)
                    crashes.Add("");
                await using (var next = new RunningWorker(platform, platform.Api))
                    await platform.WaitAsync(30);
                await AssertDeletedAsync(platform);
            });
        }

        // The writes are for two StatefulSets, three deleted and three retained PVCs, and the removal of the finalizer.
        Assert.Equal(9, crashes.Count);
    }

    [Fact]
    public void Protected_cluster_deleted_without_the_webhook_keeps_running_until_protection_is_disabled() =>
        Run(async platform =>
        {
            await platform.Api.EditAsync(Key, """{"spec": {"deletionProtection": true} }""");
            await using var worker = new RunningWorker(platform, platform.Api);
            await platform.Api.DeleteAsync(Key, null, default);
            await platform.WaitAsync(60);

            Assert.Equal(6, (await GetPodNamesAsync(platform)).Length);
            Assert.Contains("kubectl patch", await GetStatusMessageAsync(platform));
            Assert.Equal(["ObjectsWritten", "DeletionProtected"], await GetEventReasonsAsync(platform));

            await platform.Api.EditAsync(Key, """{"spec": {"deletionProtection": false} }""");
            await platform.WaitAsync(20);
            await AssertDeletedAsync(platform);
        });

    [Fact]
    public void Deletion_blocked_by_another_finalizer_fails_and_names_the_finalizer() =>
        Run(async platform =>
        {
            await platform.Api.EditAsync(
                Key,
                $$"""{"metadata": {"finalizers": ["{{MetadataKeys.TeardownFinalizer}}", "backup.example.com/copy"]} }"""
            );
            await using var worker = new RunningWorker(platform, platform.Api);

            var outcome = Assert.IsType<Outcome.Failed>(await DeleteAsync(platform, worker));

            Assert.Equal(("DeadlineExceeded", true), (outcome.Reason, outcome.IsRetried));
            Assert.EndsWith("held by finalizers backup.example.com/copy", outcome.Message);
        });

    [Fact]
    public void Deletion_of_an_unreadable_cluster_fails_without_blocking_its_event_partition() =>
        Run(async platform =>
        {
            await platform.Api.EditAsync(Key, """{"spec": {"config": {"x": {} } } }""");
            await using var worker = new RunningWorker(platform, platform.Api);

            var outcome = Assert.IsType<Outcome.Failed>(await DeleteAsync(platform, worker));

            Assert.Equal(("Unreadable", false), (outcome.Reason, outcome.IsRetried));
            Assert.Equal(6, (await GetPodNamesAsync(platform)).Length);
        });

    private static void Run(Func<SimulatedPlatform, Task> test)
    {
        var platform = new SimulatedPlatform();
        platform.Run(async () =>
        {
            await using (var worker = new RunningWorker(platform, platform.Api))
                Assert.IsType<Outcome.Applied>(
                    await worker.Services.ApplyAsync(
                        ChangeRequests.Of(Cluster, "made", ChangeOperation.Create),
                        Cluster
                    )
                );
            await test(platform);
        });
    }

    private async Task<Outcome> DeleteAsync(SimulatedPlatform platform, RunningWorker worker)
    {
        var tracker = worker.Services.GetRequiredService<WorkTracker>();
        tracker.Changed += _ => _reportedSteps.Add(tracker.Get(Cluster.Key)?.Step ?? "");
        var live = (await platform.Api.GetAsync(Key, default))!;
        var observed = ObservedState.Unknown with
        {
            Objects = ObservedState.Unknown.Objects.Add(
                Key.Type,
                System.Collections.Immutable.ImmutableDictionary<ObjectKey, KubeObject>.Empty.Add(Key, live)
            ),
        };
        var change = Planner.PlanDelete(Cluster.Key, World.Commit, observed)!;
        return await worker
            .Services.GetRequiredService<ChangeRunner>()
            .DeleteAsync(ChangeRequests.Of(Cluster, change.Id, ChangeOperation.Delete), default, default);
    }

    private static async Task AssertDeletedAsync(SimulatedPlatform platform)
    {
        Assert.Null(await platform.Api.GetAsync(Key, default));
        Assert.Empty(await GetPodNamesAsync(platform));
        Assert.Empty((await platform.Api.ListAsync(ResourceType.Services, null, null, default)).Items);
        Assert.Equal(
            ["data-0-orders-controllers-0", "data-0-orders-controllers-1", "data-0-orders-controllers-2"],
            (await platform.Api.ListAsync(ResourceType.PersistentVolumeClaims, null, null, default)).Items.Select(pvc =>
                pvc.Key.Name
            )
        );
    }

    private static async Task<string[]> GetPodNamesAsync(SimulatedPlatform platform) =>
        [.. (await platform.Api.ListAsync(ResourceType.Pods, null, null, default)).Items.Select(pod => pod.Key.Name)];

    private static async Task<string?> GetStatusMessageAsync(SimulatedPlatform platform) =>
        (await platform.Api.GetAsync(Key, default))?.At("status", "conditions")?[0].GetProperty("message").GetString();

    private static async Task<IEnumerable<string?>> GetEventReasonsAsync(SimulatedPlatform platform) =>
        (await platform.Api.ListAsync(ResourceType.Events, null, null, default))
            .Items.OrderBy(recorded => long.Parse(recorded.ResourceVersion))
            .Select(recorded => recorded.At("reason")?.GetString());

    /// <summary>A worker that runs the teardown loop until it crashes or is disposed.</summary>
    private sealed class RunningWorker : IAsyncDisposable
    {
        private readonly CancellationTokenSource _stop = new();
        private readonly Task _caches;

        public RunningWorker(SimulatedPlatform platform, IKubernetesApi api)
        {
            var caches = platform.CreateCaches(api);
            Services = platform
                .WorkerServices(api)
                .AddSingleton(caches)
                .AddSingleton(new ProgressDeadlineFactory(platform.Clock, caches, new Random(1)))
                .AddSingleton<TeardownReporter>()
                .AddSingleton<TeardownLoop>()
                .BuildServiceProvider();
            _caches = caches.RunAsync(_stop.Token);
            Completion = RunAsync();
        }

        public ServiceProvider Services { get; }

        /// <summary>Completes when the loop has crashed or was stopped.</summary>
        public Task Completion { get; }

        public async ValueTask DisposeAsync()
        {
            _stop.Cancel();
            await Completion;
            await _caches;
            await Services.DisposeAsync();
            _stop.Dispose();
        }

        private async Task RunAsync()
        {
            try
            {
                await Services.RunLoopAsync<TeardownLoop>(_stop.Token);
            }
            catch (Exception exception) when (exception is SimulatedCrashException or OperationCanceledException)
            {
                // The test injected this crash or stopped the loop.
            }
        }
    }
}
