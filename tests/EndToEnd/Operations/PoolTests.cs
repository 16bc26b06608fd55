using Confluent.Kafka;

namespace GitOpsKafka.Tests.EndToEnd.Operations;

[Collection(OperationsCollection.Name)]
[Trait("Category", "Soak")]
public sealed class PoolTests(OperationsPlatform platform, ITestOutputHelper output)
{
    private const int Partitions = 30;
    private const int Records = 40 * Partitions;

    [SkippableFact]
    public Task Pool_is_replaced_with_one_copy_of_each_replica_and_then_retires_its_first_broker() =>
        LocalDiskScenario.RunAsync(platform, output, "", async scenario =>
        {
            await scenario.CreateTopicAsync("letters", Partitions, replicas: 2);
            await BulkRecords.WriteAsync(scenario.Express.Client, "letters", Partitions, Records);

            await scenario.PushAsync(ReplacePools);
            var copies = await WatchCopiesAsync(scenario, scenario.WaitUntilReadyAsync("the replacement of the pool"));

            var ratio = copies / (2.0 * Partitions);
            output.WriteLine(
                string.Create(CultureInfo.InvariantCulture, $"Ratio of copied bytes to the minimum: {ratio:0.000}")
            );
            Assert.InRange(ratio, 1, 1.05);
            await AssertBrokersAsync(scenario, 100, 101, 102);

            var before = await scenario.Express.Pods.GetUidsAsync();
            await scenario.PushAsync(manifests =>
                manifests.Replace("  brokerPools:", "  retiredBrokers: [100]\n  brokerPools:")
            );
            await scenario.WaitUntilReadyAsync("the retirement of broker 100");

            await AssertBrokersAsync(scenario, 101, 102, 103);
            var after = await scenario.Express.Pods.GetUidsAsync();
            Assert.Equal(["express-brokers-fast-0"], before.Except(after).Select(pod => pod.Key));
            await scenario.MeasureAsync("the budget to allow an eviction", () =>
                TryEvictAsync("express-brokers-fast-1")
            );
            Assert.False(await TryEvictAsync("express-brokers-fast-2"));
            await scenario.MeasureAsync("the evicted broker to return", async () =>
                (await scenario.Express.Pods.ListRecreatedAsync(after))
                    .Intersect(await scenario.Express.Pods.ListReadyAsync())
                    .Any()
            );
            await scenario.WaitUntilReadyAsync("its replicas");
            await BulkRecords.AssertAllPresentAsync(scenario.Express.Client, "letters", Partitions, Records);
        });

    /// <summary>Empties the default pool, and replaces the named one with three new brokers.</summary>
    private static string ReplacePools(string manifests) =>
        manifests
            .Replace("  brokers:\n    replicas: 2", "  brokers:\n    replicas: 0")
            .Replace("name: extra", "name: fast")
            .Replace("firstId: 50\n    replicas: 1", "firstId: 100\n    replicas: 3");

    /// <summary>Counts the replicas of <c>letters</c> that were ever on a new broker. They all have the same size.</summary>
    private static async Task<int> WatchCopiesAsync(LocalDiskScenario scenario, Task change)
    {
        var copies = new HashSet<(int Partition, int Broker)>();
        for (; !change.IsCompleted; await Task.Delay(200))
            copies.UnionWith(
                from partition in LettersOf(scenario)
                from broker in partition.Replicas
                where broker >= 100
                select (partition.PartitionId, broker)
            );
        await change;
        return copies.Count;
    }

    /// <summary>Kafka's tool also lists the brokers that are registered but not running.</summary>
    private static async Task AssertBrokersAsync(LocalDiskScenario scenario, params int[] expected)
    {
        var table = await scenario.Express.Pods.RunAdminToolAsync(
            "express-brokers-fast-1",
            "kafka-cluster.sh",
            "list-endpoints",
            "--include-fenced-brokers"
        );
        var racks = table
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Skip(1)
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .ToDictionary(fields => int.Parse(fields[0], CultureInfo.InvariantCulture), fields => fields[3]);
        Assert.Equal(expected, racks.Keys.Order());
        Assert.All(LettersOf(scenario), partition =>
            Assert.Distinct(partition.Replicas.Select(broker => racks[broker]))
        );
    }

    private static List<PartitionMetadata> LettersOf(LocalDiskScenario scenario) =>
        scenario.Topics().Single(topic => topic.Topic == "letters").Partitions;

    private async Task<bool> TryEvictAsync(string pod)
    {
        var eviction = $$"""{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "{{pod}}"} }""";
        using var folder = new TempFolder("eviction");
        await File.WriteAllTextAsync(folder.File("eviction.json"), eviction);
        var path = $"/api/v1/namespaces/{ExpressCluster.Namespace}/pods/{pod}/eviction";
        var run = await platform.Cluster.Kubectl.RunAsync(
            default,
            "create",
            "--raw",
            path,
            "-f",
            folder.File("eviction.json")
        );
        if (run.ExitCode != 0)
            Assert.Contains("disruption budget", run.Error);
        return run.ExitCode == 0;
    }
}
