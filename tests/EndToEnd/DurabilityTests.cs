using System.Diagnostics;

namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>Tests that records that all in-sync replicas acknowledged survive pod and node failures.</summary>
[Collection(RealPlatformCollection.Name)]
public sealed class DurabilityTests(RealPlatform platform, ITestOutputHelper output)
{
    private static readonly CancellationToken None = CancellationToken.None;

    [SkippableFact]
    [Trait("Category", "Soak")]
    public Task Records_survive_a_deleted_pod() => AssertRecordsSurviveAsync("deleted.v1", async () =>
        {
            var before = await platform.Pods.GetUidsAsync();

            await KubectlAsync("delete", "pod", "orders-brokers-0", "--namespace", "streaming", "--wait=false");

            await Eventually.TrueAsync(
                async () =>
                    (await platform.Pods.GetUidsAsync()).TryGetValue("orders-brokers-0", out var uid)
                    && uid != before["orders-brokers-0"],
                "the pod to be recreated"
            );
        });

    [SkippableFact]
    [Trait("Category", "Soak")]
    public Task Records_survive_a_killed_broker_process() =>
        AssertRecordsSurviveAsync(
            "killed.v1",
            async () =>
            {
                var before = await platform.Pods.GetRestartCountAsync("orders-brokers-1");

                await platform.Cluster.KillPodAsync("orders-brokers-1", None);

                await Eventually.TrueAsync(
                    async () => await platform.Pods.GetRestartCountAsync("orders-brokers-1") > before,
                    "the container to restart"
                );
            },
            needsOwnNodes: true
        );

    [SkippableFact]
    [Trait("Category", "Soak")]
    public Task Records_survive_the_deletion_of_all_pods() => AssertRecordsSurviveAsync("all-deleted.v1", async () =>
        {
            var before = await platform.Pods.GetUidsAsync();

            await KubectlAsync("delete", "pods", "--all", "--namespace", "streaming", "--wait=false");

            await Eventually.TrueAsync(
                async () => !(await platform.Pods.GetUidsAsync()).Values.Intersect(before.Values).Any(),
                "all pods to be recreated",
                TimeSpan.FromMinutes(4)
            );
        });

    [SkippableFact]
    [Trait("Category", "Soak")]
    public Task Records_survive_a_drained_node() =>
        RunDisruptionAsync(
            "drained.v1",
            records =>
                records.ProduceWhileAsync(async () =>
                {
                    var node = await platform.Pods.GetNodeNameAsync("orders-brokers-2");

                    await KubectlAsync(
                        "drain",
                        node,
                        "--ignore-daemonsets",
                        "--delete-emptydir-data",
                        "--timeout=120s"
                    );

                    await KubectlAsync("uncordon", node);
                }),
            needsOwnNodes: false
        );

    [SkippableFact]
    public Task Records_survive_the_loss_of_a_node() =>
        RunDisruptionAsync(
            "lost.v1",
            async records =>
            {
                var node = int.Parse(
                    (await platform.Pods.GetNodeNameAsync("orders-brokers-0"))["node".Length..],
                    CultureInfo.InvariantCulture
                );
                try
                {
                    await records.ProduceWhileAsync(async () =>
                    {
                        await platform.Cluster.PowerOffNodeAsync(node, None);
                        await platform.WaitForConditionAsync("kafkacluster/orders", "Unknown");
                        await platform.WaitForConditionAsync("kafkacluster/orders", "False", type: "PartitionsHealthy");
                    });
                    await records.ProduceAsync(1000);
                    await records.AssertAllPresentAsync();
                }
                finally
                {
                    await platform.Cluster.PowerOnNodeAsync(node, None);
                }

                await platform.WaitForConditionAsync("kafkacluster/orders", "True", type: "PartitionsHealthy");
            },
            needsOwnNodes: true
        );

    private Task AssertRecordsSurviveAsync(string topic, Func<Task> disrupt, bool needsOwnNodes = false) =>
        RunDisruptionAsync(topic, _ => disrupt(), needsOwnNodes);

    private async Task RunDisruptionAsync(string topic, Func<TrackedRecords, Task> disrupt, bool needsOwnNodes)
    {
        Skip.If(platform.SkipReason is not null, platform.SkipReason);
        Skip.If(
            needsOwnNodes && !platform.Cluster.IsLocal,
            "This test disrupts nodes, so it runs only on the harness's own cluster."
        );
        await platform.EnsureOrdersClusterAsync();
        await platform.Pods.WaitForReadyAsync(6, Stopwatch.GetTimestamp());
        var records = await TrackedRecords.ProduceAsync(platform, topic);

        var started = Stopwatch.GetTimestamp();
        await disrupt(records);
        var recoveryTime = await platform.Pods.WaitForReadyAsync(6, started);
        await platform.WaitForConditionAsync("kafkacluster/orders", "True");

        output.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"All pods were ready again after {recoveryTime.TotalSeconds:0.0} s"
            )
        );
        await records.AssertAllPresentAsync();
    }

    private async Task KubectlAsync(params string[] arguments) =>
        (await platform.Cluster.Kubectl.RunAsync(None, arguments)).EnsureSuccess();
}
