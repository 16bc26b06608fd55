using GitOpsKafka.Tests.Support.Scenarios;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd.Operations;

[Collection(OperationsCollection.Name)]
[Trait("Category", "Soak")]
public sealed class VolumeGrowthTests(OperationsPlatform platform, ITestOutputHelper output)
{
    private const string Broker = ExpressManifests.PoolBroker;
    private const int Rounds = 110;
    private const int RecordsPerRound = 999;

    [SkippableFact]
    public Task Volumes_grow_under_a_steady_producer_and_a_crashed_broker_returns() =>
        LocalDiskScenario.RunAsync(
            platform,
            output,
            "",
            async scenario =>
            {
                await scenario.CreateTopicAsync("letters", partitions: 3, replicas: 3);
                var pods = await scenario.Express.Pods.GetUidsAsync();

                // Each broker receives 1.1 GB, at 10 MB/s at most. A failed write throws.
                using var producer = BulkRecords.Connect(scenario.Express.Client);
                foreach (var _ in Enumerable.Range(0, Rounds))
                    await Task.WhenAll(
                        BulkRecords.WriteAsync(producer, "letters", 3, RecordsPerRound),
                        Task.Delay(1000)
                    );

                output.WriteLine(await scenario.KubectlAsync("get", "pvc"));
                Assert.Equal(pods, await scenario.Express.Pods.GetUidsAsync());
                foreach (var pod in pods.Keys)
                    Assert.Equal(0, await scenario.Express.Pods.GetRestartCountAsync(pod));

                var pvc = (await scenario.ListPvcsAsync()).Single(pvc => pvc.Name() == $"data-0-{Broker}");
                await platform.Worker.RunWhileStoppedAsync(async () =>
                {
                    await ToolRun.RunAsync(
                        "dd",
                        ["if=/dev/zero", $"of={LocalVolumes.FolderOf(pvc)}/filler", "bs=1M", "count=4096"],
                        default
                    );
                    return await scenario.MeasureAsync("the broker to crash twice", async () =>
                        await scenario.Express.Pods.GetRestartCountAsync(Broker) >= 2
                    );
                });
                await scenario.WaitForStatusAsync("has crashed on its full volume");
                await scenario.WaitUntilReadyAsync("the broker to return");

                output.WriteLine(await scenario.KubectlAsync("get", "pvc"));
                Assert.DoesNotContain("drift", await platform.AuditAsync("list", "--resource", ExpressCluster.Key));
                await BulkRecords.AssertAllPresentAsync(
                    scenario.Express.Client,
                    "letters",
                    3,
                    RecordsPerRound * Rounds
                );
            },
            "{id: 0, size: 1Gi, class: local, growth: {maxSize: 8Gi} }"
        );
}
