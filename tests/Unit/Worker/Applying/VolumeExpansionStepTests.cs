using System.Net;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Worker.Applying;

public sealed class VolumeExpansionStepTests
{
    private static readonly ObjectKey Brokers = new(ResourceType.StatefulSets, "streaming", "orders-brokers");

    private readonly List<string> _reportedSteps = [];

    [Fact]
    public void Volumes_are_expanded_without_restarting_pods() =>
        Run(async platform =>
        {
            var podsBefore = await GetPodUidsAsync(platform);

            var outcome = Assert.IsType<Outcome.Applied>(await ApplyAsync(platform, platform.Api, Cluster("2Gi")));

            Assert.Equal(
                "update KafkaCluster/streaming/orders: spec.brokers.storage.volumes[id=0].size",
                outcome.Effects[0]
            );
            Assert.Equal(
                [
                    "expand PVC data-0-orders-brokers-0 1Gi → 2Gi",
                    "expand PVC data-0-orders-brokers-1 1Gi → 2Gi",
                    "replace StatefulSet/streaming/orders-brokers without restarting its pods: "
                        + "spec.volumeClaimTemplates[name=data-0].spec.resources.requests.storage",
                    "create StatefulSet/streaming/orders-brokers",
                ],
                outcome.Effects.Skip(1)
            );
            await AssertExpandedAsync(platform, podsBefore);
            Assert.Contains(
                "0 of 2 PVCs expanded; waiting for data-0-orders-brokers-0, data-0-orders-brokers-1",
                _reportedSteps
            );
            Assert.Contains(
                "0 of 2 PVCs expanded; waiting for data-0-orders-brokers-0 (Resizing), "
                    + "data-0-orders-brokers-1 (Resizing)",
                _reportedSteps
            );
        });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Next_worker_finishes_the_expansion_after_a_crash_at_any_write(bool crashAfterWrite)
    {
        var crashes = new List<string>();
        for (var number = 1; crashes.Count == number - 1; number++)
        {
            Run(async platform =>
            {
                var podsBefore = await GetPodUidsAsync(platform);
                var (writes, crashAt) = (0, number);
                void Crash(string write)
                {
                    if (++writes == crashAt)
                        throw new SimulatedCrashException(write);
                }

                try
                {
                    await ApplyAsync(
                        platform,
                        new InterceptingKubernetesApi(
                            platform.Api,
                            crashAfterWrite ? null : Crash,
                            crashAfterWrite ? Crash : null
                        ),
                        Cluster("2Gi")
                    );
                }
                catch (SimulatedCrashException crash)
                {
                    crashes.Add(crash.Message);
                    // Wait long enough for the Kubernetes controllers to react to the partial change.
                    await platform.WaitAsync(60);
                    Assert.IsType<Outcome.Applied>(await ApplyAsync(platform, platform.Api, Cluster("2Gi")));
                }

                await AssertExpandedAsync(platform, podsBefore);
            });
        }

        Assert.Equal(
            [
                $"apply {Brokers}--dry-run",
                "apply KafkaCluster/streaming/orders",
                "apply PersistentVolumeClaim/streaming/data-0-orders-brokers-0",
                "apply PersistentVolumeClaim/streaming/data-0-orders-brokers-1",
                "delete-alone StatefulSet/streaming/orders-brokers",
                "apply StatefulSet/streaming/orders-brokers",
            ],
            crashes
        );
    }

    [Fact]
    public void Superseded_change_ends_only_after_the_StatefulSet_is_recreated() =>
        Run(async platform =>
        {
            var podsBefore = await GetPodUidsAsync(platform);
            using var superseded = new CancellationTokenSource();
            var api = new InterceptingKubernetesApi(platform.Api, null, write =>
                CancelOnOrphanDelete(write, superseded)
            );

            Assert.IsType<Outcome.Superseded>(await ApplyAsync(platform, api, Cluster("2Gi"), superseded.Token));

            await AssertExpandedAsync(platform, podsBefore);
        });

    [Fact]
    public void Storage_class_without_volume_expansion_fails_the_change_before_any_PVC_is_written() =>
        Run(async platform =>
        {
            await platform.Api.EditAsync(
                new ObjectKey(ResourceType.StorageClasses, "", "standard"),
                """{"allowVolumeExpansion": false}"""
            );

            var outcome = Assert.IsType<Outcome.Failed>(await ApplyAsync(platform, platform.Api, Cluster("2Gi")));

            Assert.Equal("VolumesCannotGrow", outcome.Reason);
            Assert.Contains("storage class standard", outcome.Message);
            Assert.Contains("set allowVolumeExpansion: true", outcome.Message);
            Assert.All(await DescribePvcsAsync(platform), pvc => Assert.EndsWith("1Gi of 1Gi", pvc));
        });

    [Fact]
    public void Unknown_field_fails_the_change_before_the_StatefulSet_is_deleted() =>
        Run(async platform =>
        {
            const string Error =
                "failed to create typed patch object: .spec.template.spec.future: field not declared in schema";
            var uid = (await platform.Api.GetAsync(Brokers, default))!.Uid;
            var api = FailDryRun(platform, HttpStatusCode.InternalServerError, Error);

            var outcome = Assert.IsType<Outcome.Failed>(await ApplyAsync(platform, api, Cluster("2Gi")));

            Assert.Equal("FieldNotSupported", outcome.Reason);
            Assert.Contains("does not know spec.template.spec.future", outcome.Message);
            Assert.Equal(uid, (await platform.Api.GetAsync(Brokers, default))!.Uid);
        });

    [Fact]
    public void Quota_on_the_number_of_StatefulSets_does_not_block_the_expansion() =>
        Run(async platform =>
        {
            var podsBefore = await GetPodUidsAsync(platform);
            var api = FailDryRun(platform, HttpStatusCode.Forbidden, "exceeded quota: count/statefulsets.apps=1");

            Assert.IsType<Outcome.Applied>(await ApplyAsync(platform, api, Cluster("2Gi")));

            await AssertExpandedAsync(platform, podsBefore);
        });

    private static InterceptingKubernetesApi FailDryRun(SimulatedPlatform platform, HttpStatusCode status, string error)
    {
        return new InterceptingKubernetesApi(platform.Api, Fail, null);

        void Fail(string write)
        {
            if (write.EndsWith("--dry-run", StringComparison.Ordinal))
                throw new KubernetesApiException(status, $"{status}", error);
        }
    }

    private static void CancelOnOrphanDelete(string write, CancellationTokenSource superseded)
    {
        if (write.StartsWith("delete-alone ", StringComparison.Ordinal))
#pragma warning disable VSTHRD103 // CancelAsync would leave the simulation's thread.
            superseded.Cancel();
#pragma warning restore VSTHRD103
    }

    /// <summary>Runs the test on a simulated platform with two ready brokers that have 1Gi volumes.</summary>
    private void Run(Func<SimulatedPlatform, Task> test)
    {
        var platform = new SimulatedPlatform();
        platform.Run(async () =>
        {
            Assert.IsType<Outcome.Applied>(await ApplyAsync(platform, platform.Api, Cluster("1Gi")));
            await test(platform);
        });
    }

    private async Task<Outcome> ApplyAsync(
        SimulatedPlatform platform,
        IKubernetesApi api,
        DesiredResource desired,
        CancellationToken superseded = default
    )
    {
        await using var worker = platform.WorkerServices(api).BuildServiceProvider();
        var tracker = worker.GetRequiredService<WorkTracker>();
        tracker.Changed += _ => _reportedSteps.Add(tracker.Get(desired.Key)?.Step ?? "");
        return await worker.ApplyAsync(ChangeRequests.Of(desired), desired, superseded);
    }

    private static async Task AssertExpandedAsync(
        SimulatedPlatform platform,
        IReadOnlyDictionary<string, string> podsBefore
    )
    {
        await platform.WaitAsync(60);
        Assert.Equal(
            ["data-0-orders-brokers-0 2Gi of 2Gi", "data-0-orders-brokers-1 2Gi of 2Gi"],
            await DescribePvcsAsync(platform)
        );
        var statefulSet = await platform.Api.GetAsync(Brokers, default);
        Assert.Equal(
            "2Gi",
            statefulSet!
                .At("spec", "volumeClaimTemplates")!
                .Value[0]
                .GetProperty("spec")
                .GetProperty("resources")
                .GetProperty("requests")
                .GetProperty("storage")
                .GetString()
        );
        Assert.Equal(2, statefulSet.At("status", "readyReplicas")!.Value.GetInt32());
        Assert.Equal(podsBefore, await GetPodUidsAsync(platform));
        Assert.All((await platform.Api.ListAsync(ResourceType.Pods, null, null, default)).Items, pod =>
            Assert.True(pod.IsOwnedBy(statefulSet.Uid))
        );
    }

    private static async Task<IReadOnlyDictionary<string, string>> GetPodUidsAsync(SimulatedPlatform platform) =>
        (await platform.Api.ListAsync(ResourceType.Pods, null, null, default)).Items.ToImmutableSortedDictionary(
            pod => pod.Key.Name,
            pod => pod.Uid
        );

    private static async Task<IEnumerable<string>> DescribePvcsAsync(SimulatedPlatform platform) =>
        (await platform.Api.ListAsync(ResourceType.PersistentVolumeClaims, null, null, default)).Items.Select(pvc =>
            $"{pvc.Key.Name} {pvc.At("status", "capacity", "storage")} of "
            + $"{pvc.At("spec", "resources", "requests", "storage")}"
        );

    private static DesiredResource Cluster(string size) =>
        World.ClusterOf(
            $$"""
            "version": "4.2.1", "brokers": {"replicas": 2, "storage": {"volumes": [{"id": 0, "size": "{{size}}"}]} }
            """
        );
}
