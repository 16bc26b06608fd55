using GitOpsKafka.Tests.Support.Scenarios;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd.Operations;

[Collection(OperationsCollection.Name)]
[Trait("Category", "Soak")]
public sealed class SelfHealingTests(OperationsPlatform platform, ITestOutputHelper output)
{
    private const string Policy = "selfHealing: {replaceAfter: 30s}";
    private const string Broker = ExpressManifests.PoolBroker;

    [SkippableFact]
    public Task Nodes_of_a_deleted_machine_replicate_again_and_the_machine_returns_harmlessly() =>
        RunAsync(async scenario =>
        {
            await scenario.CreateTopicAsync("letters", partitions: 12, replicas: 3);
            await BulkRecords.WriteAsync(scenario.Express.Client, "letters", 12, 1200);
            var machine = await scenario.Express.Pods.GetNodeNameAsync(Broker);
            var pvcs = await scenario.ListPvcsAsync();
            var lost = pvcs.Where(pvc => pvc.GetAnnotation("volume.kubernetes.io/selected-node") == machine)
                .Select(pvc => pvc.Uid())
                .ToList();

            await DeleteMachineAsync(scenario, machine);
            var elapsed = await scenario.MeasureAsync("the PVCs to be replaced", async () =>
                !(await UidsOfPvcsAsync(scenario)).Intersect(lost).Any()
            );
            elapsed += await scenario.WaitUntilReadyAsync("full replication");

            Assert.InRange(elapsed, TimeSpan.FromSeconds(30), TimeSpan.FromSeconds(30 + 180));
            Assert.Equal(lost, pvcs.Select(pvc => pvc.Uid()).Except(await UidsOfPvcsAsync(scenario)));
            await platform.WaitForConditionAsync(
                ExpressCluster.Resource,
                "True",
                null,
                ExpressCluster.Namespace,
                "QuorumHealthy"
            );
            var pods = await scenario.Express.Pods.GetUidsAsync();

            await platform.Cluster.PowerOnNodeAsync(NumberOf(machine), default);
            await Task.Delay(TimeSpan.FromSeconds(20));

            await scenario.WaitUntilReadyAsync("the cluster after the return of the machine");
            Assert.Equal(pods, await scenario.Express.Pods.GetUidsAsync());
            Assert.Equal([1000, 1001, 1002], (await scenario.Express.GetVotersAsync()).Keys);
            foreach (var uid in lost)
                Assert.Equal(
                    "Released Retain",
                    await scenario.KubectlAsync(
                        "get",
                        $"pv/local-{uid}",
                        "-o",
                        "jsonpath={.status.phase} {.spec.persistentVolumeReclaimPolicy}"
                    )
                );
            await BulkRecords.AssertAllPresentAsync(scenario.Express.Client, "letters", 12, 1200);
        });

    [SkippableFact]
    public Task Nothing_is_deleted_for_an_only_replica_or_if_two_machines_fail() =>
        RunAsync(async scenario =>
        {
            await scenario.CreateTopicAsync("drafts", partitions: 3, replicas: 1);
            await BulkRecords.WriteAsync(scenario.Express.Client, "drafts", 3, 30);
            var first = await scenario.Express.Pods.GetNodeNameAsync(Broker);
            var second = await scenario.Express.Pods.GetNodeNameAsync("express-brokers-1");
            var brokers = (await scenario.ListPvcsAsync())
                .Where(pvc => pvc.Name().Contains("brokers"))
                .Select(pvc => pvc.Uid())
                .ToList();

            await DeleteMachineAsync(scenario, first);
            await scenario.WaitForStatusAsync("another in-sync replica of drafts-");
            await platform.WaitForConditionAsync(
                ExpressCluster.Resource,
                "True",
                null,
                ExpressCluster.Namespace,
                "QuorumHealthy"
            );
            var pvcs = await UidsOfPvcsAsync(scenario);
            await DeleteMachineAsync(scenario, second);
            await scenario.WaitForStatusAsync("all but one machine to recover");
            await scenario.MeasureAsync("the delay of the second machine", async () =>
                await scenario.KubectlAsync("get", "pods", $"--field-selector=spec.nodeName={second}", "-o", "name")
                == ""
            );
            await Task.Delay(TimeSpan.FromSeconds(45));

            Assert.Equal(pvcs, await UidsOfPvcsAsync(scenario));
            await platform.Cluster.PowerOnNodeAsync(NumberOf(first), default);
            await platform.Cluster.PowerOnNodeAsync(NumberOf(second), default);
            await scenario.WaitUntilReadyAsync("the cluster after the return of the machines");
            Assert.Empty(brokers.Except(await UidsOfPvcsAsync(scenario)));
            await BulkRecords.AssertAllPresentAsync(scenario.Express.Client, "drafts", 3, 30);
        });

    private Task RunAsync(Func<LocalDiskScenario, Task> test) =>
        LocalDiskScenario.RunAsync(platform, output, Policy, async scenario =>
        {
            try
            {
                await test(scenario);
            }
            finally
            {
                foreach (var machine in Enumerable.Range(1, 3))
                    await platform.Cluster.PowerOnNodeAsync(machine, default);
            }
        });

    private async Task DeleteMachineAsync(LocalDiskScenario scenario, string machine)
    {
        await platform.Cluster.PowerOffNodeAsync(NumberOf(machine), default);
        await scenario.KubectlAsync("delete", "node", machine);
    }

    private static async Task<List<string>> UidsOfPvcsAsync(LocalDiskScenario scenario) =>
        (await scenario.ListPvcsAsync()).ConvertAll(pvc => pvc.Uid());

    private static int NumberOf(string machine) => int.Parse(machine["node".Length..], CultureInfo.InvariantCulture);
}
