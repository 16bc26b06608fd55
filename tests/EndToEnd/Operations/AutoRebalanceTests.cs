using Confluent.Kafka;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd.Operations;

[Collection(OperationsCollection.Name)]
[Trait("Category", "Soak")]
public sealed class AutoRebalanceTests(OperationsPlatform platform, ITestOutputHelper output)
{
    private const string Topic = "views";
    private const int Partitions = 9;

    /// <summary>Their reads put one broker 1.6 MB/s above its share. The worker always tolerates 1 MiB/s.</summary>
    private const int Groups = 8;

    [SkippableFact]
    public Task Skewed_reads_and_an_added_volume_are_balanced_once() =>
        LocalDiskScenario.RunAsync(
            platform,
            output,
            "rebalance: {automatic: {after: 30s, minInterval: 30s} }",
            async scenario =>
            {
                await scenario.CreateTopicAsync(Topic, Partitions, replicas: 3);
                await BulkRecords.WriteAsync(scenario.Express.Client, Topic, Partitions, Partitions);
                int[] hot =
                [
                    .. LeadersOf(scenario).Where(partition => partition.Value == 0).Select(partition => partition.Key),
                ];
                Assert.Equal(3, hot.Length);
                using var stop = new CancellationTokenSource(TimeSpan.FromMinutes(8));
                var load = Task.WhenAll(
                    Enumerable
                        .Range(0, Groups)
                        .Select(group => ReadAsync(scenario, group, hot, stop.Token))
                        .Append(WriteAsync(scenario, stop.Token))
                );
                try
                {
                    await scenario.MeasureAsync("each broker to lead one of the read partitions", () =>
                        Task.FromResult(
                            LeadersOf(scenario) is var leaders
                                && hot.DistinctBy(partition => leaders[partition]).Count() == 3
                        )
                    );
                    await scenario.WaitUntilReadyAsync("the end of the rebalance");
                    var balanced = AssignmentsOf(scenario);
                    await Task.Delay(TimeSpan.FromSeconds(70));
                    Assert.Equal(balanced, AssignmentsOf(scenario));
                }
                finally
                {
                    await stop.CancelAsync();
                    await load;
                }

                await scenario.PushAsync(manifests =>
                    LocalDiskScenario.ReplaceForBrokers(
                        manifests,
                        "], reclaimPolicy",
                        ", {id: 1, size: 1Gi, class: local}], reclaimPolicy"
                    )
                );
                await scenario.WaitForStatusAsync("/logs of broker");
                // The tolerance for small brokers exceeds the size of one of the nine partitions.
                await scenario.MeasureAsync("the new volumes to get their share", async () =>
                    (await scenario.ListPvcsAsync()).FindAll(pvc =>
                        pvc.Name().StartsWith("data-1", StringComparison.Ordinal)
                    )
                        is { Count: 3 } added
                    && added.TrueForAll(pvc =>
                        Directory.GetDirectories($"{LocalVolumes.FolderOf(pvc)}/logs", $"{Topic}-?").Length
                            is >= 3
                                and <= 5
                    )
                );
                await scenario.WaitUntilReadyAsync("the end of the moves");
            }
        );

    /// <summary>Writes 900 kB per second, evenly.</summary>
    private static async Task WriteAsync(LocalDiskScenario scenario, CancellationToken stop)
    {
        using var producer = BulkRecords.Connect(scenario.Express.Client);
        while (!stop.IsCancellationRequested)
            await Task.WhenAll(
                BulkRecords.WriteAsync(producer, Topic, Partitions, 90),
                Task.Delay(1000, CancellationToken.None)
            );
    }

    private static Task ReadAsync(LocalDiskScenario scenario, int group, int[] partitions, CancellationToken stop) =>
        Task.Factory.StartNew(
            () =>
            {
                var config = new ConsumerConfig(scenario.Express.Client)
                {
                    GroupId = $"report-{group}",
                    AutoCommitIntervalMs = 1000,
                };
                using var consumer = new ConsumerBuilder<Ignore, Ignore>(config).Build();
                consumer.Assign(partitions.Select(partition => new TopicPartition(Topic, partition)));
                while (!stop.IsCancellationRequested)
                    consumer.Consume(TimeSpan.FromMilliseconds(200));
            },
            CancellationToken.None,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default
        );

    private static Dictionary<int, int> LeadersOf(LocalDiskScenario scenario) =>
        scenario
            .Topics()
            .Single(topic => topic.Topic == Topic)
            .Partitions.ToDictionary(partition => partition.PartitionId, partition => partition.Leader);

    private static string[] AssignmentsOf(LocalDiskScenario scenario) =>
        [
            .. scenario
                .Topics()
                .SelectMany(topic =>
                    topic.Partitions.Select(partition =>
                        $"{topic.Topic}-{partition.PartitionId}: {string.Join(',', partition.Replicas)}"
                    )
                )
                .Order(StringComparer.Ordinal),
        ];
}
