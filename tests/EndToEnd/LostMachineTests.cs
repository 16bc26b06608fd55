using System.Diagnostics;
using Confluent.Kafka;
using GitOpsKafka.Tests.Support.Scenarios;

namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>Follows the guide for a lost machine, on a cluster that is in use.</summary>
[Collection(RealPlatformCollection.Name)]
[Trait("Category", "Soak")]
public sealed class LostMachineTests(RealPlatform platform, ITestOutputHelper output)
{
    private const string Version = "4.3.1";

    private static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(8);

    [SkippableFact]
    public async Task Added_broker_takes_over_the_replicas_of_a_lost_one()
    {
        Skip.If(platform.SkipReason is not null, platform.SkipReason);
        Skip.IfNot(platform.Cluster.IsLocal, "This test disrupts nodes, so it runs only on the harness's own cluster.");
        await using var express = new ExpressCluster(platform, ExpressCluster.ConfigStart);
        await express.StartAsync(Version);
        var machine = await express.Pods.GetNodeNameAsync("express-brokers-1");
        var number = int.Parse(machine["node".Length..], CultureInfo.InvariantCulture);

        await platform.Cluster.PowerOffNodeAsync(number, default);
        try
        {
            await MeasureAsync("the status to name the machine", async () =>
                (
                    await KubectlAsync("get", ExpressCluster.Resource, "-o", "jsonpath={.status.conditions[*].message}")
                ).Contains($"machine {machine} of pod express-brokers-1 is not ready", StringComparison.Ordinal)
            );

            await express.PushAsync(Version, brokers: 4);
            await Eventually.TrueAsync(
                async () =>
                    await KubectlAsync("get", ExpressCluster.Resource, "-o", "jsonpath={.spec.brokers.replicas}")
                    == "4",
                "the commit to be applied"
            );
            await KubectlAsync("annotate", ExpressCluster.Resource, "gitopskafka.io/rebalance=drain=1");
            using var client = new AdminClientBuilder(
                new AdminClientConfig { BootstrapServers = express.Bootstrap }
            ).Build();
            await MeasureAsync("all partitions to be fully replicated", () => Task.FromResult(IsReplicated(client)));
            await platform.WaitForConditionAsync(
                ExpressCluster.Resource,
                "True",
                WaitTimeout,
                ExpressCluster.Namespace,
                type: "PartitionsHealthy"
            );

            await ChangeWithoutTheMachineAsync(express, client);
            await ReplaceLostNodesAsync(express, machine);

            var report = await express.Load.StopAsync();
            output.WriteLine($"{report}");
            report.AssertRecordsIntact();
        }
        finally
        {
            await platform.Cluster.PowerOnNodeAsync(number, default);
        }
    }

    /// <summary>One commit expands the brokers' volumes, restarts the brokers and changes a topic.</summary>
    private async Task ChangeWithoutTheMachineAsync(ExpressCluster express, IAdminClient client)
    {
        var before = await express.Pods.GetUidsAsync();
        var manifests = ExpressManifests.All(Version, controllers: 3, brokers: 4).Split("  brokers:");
        var brokersAndTopic = manifests[1]
            .Replace("size: 1Gi", "size: 2Gi", StringComparison.Ordinal)
            .Replace("memory: 384Mi", "memory: 400Mi", StringComparison.Ordinal)
            .Replace("partitions: 3", "partitions: 4", StringComparison.Ordinal);
        await platform.PushAsync("express.yaml", $"{manifests[0]}  brokers:{brokersAndTopic}");

        await MeasureAsync("the topic to grow", () =>
            Task.FromResult(client.GetMetadata("parcels", TimeSpan.FromSeconds(60)).Topics[0].Partitions.Count == 4)
        );
        await MeasureAsync("a volume to grow", async () =>
            await KubectlAsync("get", "pvc/data-0-express-brokers-3", "-o", "jsonpath={.status.capacity.storage}")
            == "2Gi"
        );
        await MeasureAsync("the other brokers to restart", async () =>
            (await express.Pods.ListRecreatedAsync(before))
                .Intersect(await express.Pods.ListReadyAsync())
                .Order(StringComparer.Ordinal)
                .SequenceEqual(["express-brokers-0", "express-brokers-2", "express-brokers-3"])
        );
    }

    /// <summary>Follows the steps for volumes that were lost with the machine.</summary>
    private async Task ReplaceLostNodesAsync(ExpressCluster express, string machine)
    {
        var lost = await KubectlAsync("get", "pods", $"--field-selector=spec.nodeName={machine}", "-o", "name");
        foreach (
            var pod in lost.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(name => name["pod/".Length..])
        )
        {
            await KubectlAsync("delete", "pvc", $"data-0-{pod}", "--wait=false");
            await KubectlAsync("delete", "pod", pod, "--force", "--grace-period=0", "--wait=false");
            await Eventually.TrueAsync(
                async () =>
                    await KubectlAsync(
                        "get",
                        $"pvc/data-0-{pod}",
                        "--ignore-not-found",
                        "-o",
                        "jsonpath={.metadata.deletionTimestamp}"
                    ) == "",
                "the PVC to be deleted"
            );
            if (await KubectlAsync("get", $"pvc/data-0-{pod}", "--ignore-not-found", "-o", "name") == "")
                await KubectlAsync("delete", "pod", pod, "--ignore-not-found", "--wait=false");
        }

        await MeasureAsync("the cluster to be ready", async () =>
            await KubectlAsync(
                "get",
                ExpressCluster.Resource,
                "-o",
                """jsonpath={.status.conditions[?(@.type=="Ready")].status} {.status.conditions[?(@.type=="QuorumHealthy")].status}"""
            ) == "True True"
        );
        Assert.Equal([1000, 1001, 1002], (await express.GetVotersAsync()).Keys);
    }

    private static bool IsReplicated(IAdminClient client) =>
        client
            .GetMetadata(TimeSpan.FromSeconds(60))
            .Topics.SelectMany(topic => topic.Partitions)
            .All(partition =>
                !partition.Replicas.Contains(1) && partition.InSyncReplicas.Length == partition.Replicas.Length
            );

    private async Task MeasureAsync(string description, Func<Task<bool>> condition)
    {
        var started = Stopwatch.GetTimestamp();
        await Eventually.TrueAsync(condition, description, WaitTimeout);
        var seconds = Stopwatch.GetElapsedTime(started).TotalSeconds;
        output.WriteLine(string.Create(CultureInfo.InvariantCulture, $"Waited {seconds:0} s for {description}"));
    }

    private Task<string> KubectlAsync(params string[] arguments) =>
        platform.Cluster.Kubectl.GetAsync(default, ["--namespace", ExpressCluster.Namespace, .. arguments]);
}
