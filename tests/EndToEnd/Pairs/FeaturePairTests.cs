using System.Diagnostics;
using GitOpsKafka.Tests.EndToEnd.Fixtures.Load;

namespace GitOpsKafka.Tests.EndToEnd.Pairs;

/// <summary>Runs every valid pair of features on real pods, because the simulator does not authenticate.</summary>
[Collection(OperationsCollection.Name)]
[Trait("Category", "Soak")]
public sealed class FeaturePairTests(OperationsPlatform platform, ITestOutputHelper output)
{
    private readonly Stopwatch _clock = Stopwatch.StartNew();

    public static IEnumerable<object[]> Clusters =>
        PairwiseClusters.All.Select((features, index) => new object[] { $"pairs-{index + 1:00}", features });

    [SkippableTheory]
    [MemberData(nameof(Clusters))]
    public async Task Cluster_serves_only_permitted_clients_and_survives_a_rolling_restart(
        string name,
        Feature features
    )
    {
        Skip.If(platform.SkipReason is not null, platform.SkipReason);
        Skip.IfNot(platform.Cluster.IsLocal, "This test loads images on the harness's own nodes.");
        await using var cluster = new PairCluster(platform, features, name);
        await platform.RunWithDiagnosticsAsync(output, async () =>
        {
            await cluster.PushAsync();
            Log("pushed");
            await cluster.WaitUntilReadyAsync();
            Log("ready");
            var client = await cluster.GetClientAsync(cluster.Manifests.Listeners.First(), PairManifests.Courier);
            var checks = new PairChecks(platform, cluster, client);
            await checks.CheckFeaturesAsync();

            await using var load = new VerifyingLoad(client, "parcels");
            await load.WaitForProgressAsync();
            await RestartAsync(cluster);
            await load.WaitForProgressAsync();
            var report = await load.StopAsync();
            Log($"restarted: {report}");

            report.AssertRecordsIntact();
            await checks.CheckFeaturesAsync();
            await checks.CheckStoredStateAsync();
            Log("checked");
            if (features.HasFlag(Feature.TieredStorage))
                await cluster.DeleteTieredTopicAsync();
        });
    }

    private async Task RestartAsync(PairCluster cluster)
    {
        var nodes = (await cluster.Pods.GetUidsAsync())
            .Where(pod => pod.Key.Split('-') is [PairManifests.Cluster, "brokers" or "controllers" or "zookeeper", ..])
            .ToDictionary();
        Assert.Equal(3, nodes.Count);
        await platform.Cluster.Kubectl.GetAsync(
            default,
            ["annotate", "pods", "-n", cluster.Manifests.Namespace, .. nodes.Keys, "gitopskafka.io/restart-for=a test"]
        );
        await Eventually.TrueAsync(
            async () =>
                (await cluster.Pods.ListRecreatedAsync(nodes)).Intersect(await cluster.Pods.ListReadyAsync()).Count()
                == nodes.Count,
            "every node to restart",
            PairCluster.WaitTimeout
        );
        await cluster.WaitUntilReadyAsync();
    }

    private void Log(string state) => output.WriteLine($"{_clock.Elapsed:mm\\:ss} {state}");
}
