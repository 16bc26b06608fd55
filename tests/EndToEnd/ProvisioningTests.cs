using System.Diagnostics;
using GitOpsKafka.Tests.Support.Scenarios;

namespace GitOpsKafka.Tests.EndToEnd;

[Collection(RealPlatformCollection.Name)]
public sealed class ProvisioningTests(RealPlatform platform, ITestOutputHelper output)
{
    [SkippableFact]
    public async Task Pushed_cluster_gets_ready_pods_in_three_zones()
    {
        Skip.If(platform.SkipReason is not null, platform.SkipReason);

        var times = await platform.EnsureOrdersClusterAsync();

        output.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"Three controllers and three brokers were ready {times.PodsReady.TotalSeconds:0.0} s after "
                    + $"the push, and the KafkaCluster reported Ready after {times.ClusterReady.TotalSeconds:0.0} s"
            )
        );
        Assert.Equal(
            [
                "orders-brokers-0",
                "orders-brokers-1",
                "orders-brokers-2",
                "orders-controllers-0",
                "orders-controllers-1",
                "orders-controllers-2",
            ],
            await platform.Pods.ListReadyAsync()
        );
        // Each node of the harness is in its own zone.
        var nodes = await Task.WhenAll(
            Enumerable.Range(0, 3).Select(broker => platform.Pods.GetNodeNameAsync($"orders-brokers-{broker}"))
        );
        Assert.Equal(3, nodes.Distinct().Count());
    }

    /// <summary>
    /// Asserts the median of five rounds, because a single sample on shared CPUs can be off by a factor of two.
    /// </summary>
    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Provisioning_takes_at_most_30_percent_longer_than_plain_StatefulSets()
    {
        Skip.If(platform.SkipReason is not null, platform.SkipReason);
        await platform.Namespaces.CreateAsync("rush");
        var nodes = new NamespacePods(platform.Kubernetes, platform.Cluster.Kubectl, "rush");
        var ratios = new List<double>();
        for (var round = 0; round < 5; round++)
        {
            var baseline = await ProvisioningBaseline.MeasureAsync(platform);
            var started = Stopwatch.GetTimestamp();
            await platform.PushAsync("rush.yaml", OrdersManifests.RushCluster);
            var ready = await nodes.WaitForReadyAsync(6, started);
            ratios.Add(ready / baseline);
            output.WriteLine(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"plain StatefulSets {baseline.TotalSeconds:0.0} s, from Git {ready.TotalSeconds:0.0} s, "
                        + $"ratio {ready / baseline:0.00}"
                )
            );
            await platform.RemoveAsync("rush.yaml");
            await Eventually.TrueAsync(
                async () =>
                    (await nodes.GetUidsAsync()).Count == 0
                    && await platform.FindAsync("kafkacluster/rush", "rush") is null,
                "the cluster and its pods to be deleted",
                TimeSpan.FromMinutes(4)
            );
        }

        Assert.InRange(ratios.Order().ElementAt(ratios.Count / 2), 0, 1.3);
    }
}
