using Confluent.Kafka;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd.Operations;

[Collection(OperationsCollection.Name)]
[Trait("Category", "Soak")]
public sealed class VolumeChangeTests(OperationsPlatform platform, ITestOutputHelper output)
{
    private const string Old = "{id: 0, size: 2Gi, class: local}";
    private const string New = "{id: 1, size: 1Gi, class: local-fast}";
    private const string Third = "{id: 2, size: 1Gi, class: local}";
    private const int Partitions = 12;
    private const int Records = 250 * Partitions;

    [SkippableFact]
    public Task New_class_and_smaller_size_converge_despite_kills_and_a_revert() =>
        LocalDiskScenario.RunAsync(
            platform,
            output,
            "rebalance: {throttleBytesPerSecond: 1Mi}",
            async scenario =>
            {
                await scenario.CreateTopicAsync("letters", Partitions, replicas: 3);
                await scenario.CreateTopicAsync("drafts", partitions: 3, replicas: 1);
                await BulkRecords.WriteAsync(scenario.Express.Client, "letters", Partitions, Records);
                await BulkRecords.WriteAsync(scenario.Express.Client, "drafts", 3, 900);
                var (old, voters) = (await scenario.ListPvcsAsync(), await scenario.Express.GetVotersAsync());

                await scenario.PushAsync(manifests =>
                    manifests.Replace(Old, New).Replace("config: {", "config: {queued.max.requests: 400, ")
                );
                var change = DisturbAsync(scenario);
                var created = await CreateTopicsUntilAsync(scenario, change);
                await change;
                await AssertOnlyNewVolumesAsync(scenario, old);
                Assert.Equal(voters, await scenario.Express.GetVotersAsync());
                foreach (var topic in created)
                    await BulkRecords.AssertAllPresentAsync(scenario.Express.Client, topic, partitions: 1, count: 5);

                await scenario.PushAsync(manifests => LocalDiskScenario.ReplaceForBrokers(manifests, New, Third));
                // The pools move in turn, so only a revert during the first one finds all old volumes still in use.
                await WaitForCopyAsync(scenario, "data-2-express-brokers-1", "letters-*");
                var reverted = (await scenario.ListPvcsAsync()).FindAll(pvc => pvc.Spec.StorageClassName == "local");
                await scenario.PushAsync(manifests => manifests.Replace(Third, New));
                await scenario.WaitUntilReadyAsync("the revert");
                await AssertOnlyNewVolumesAsync(scenario, reverted);
            },
            Old
        );

    private async Task DisturbAsync(LocalDiskScenario scenario)
    {
        await WaitForCopyAsync(scenario, "data-1-express-brokers-1", "letters-*-future");
        await Task.WhenAll(
            platform.Cluster.KillPodAsync("express-brokers-1", default),
            platform.Worker.KillAndRestartAsync()
        );
        await scenario.WaitUntilReadyAsync("the change to finish after the kills");
    }

    private static Task<TimeSpan> WaitForCopyAsync(LocalDiskScenario scenario, string name, string pattern) =>
        scenario.MeasureAsync($"a copy to {name}", async () =>
            (await scenario.ListPvcsAsync()).Find(pvc => pvc.Name() == name) is { } pvc
            && FoldersIn(pvc, pattern).Length > 0
        );

    /// <returns>The topics whose five records were acknowledged.</returns>
    private static async Task<List<string>> CreateTopicsUntilAsync(LocalDiskScenario scenario, Task change)
    {
        var created = new List<string>();
        for (var number = 0; !change.IsCompleted; number++)
        {
            await Task.WhenAny(change, Task.Delay(TimeSpan.FromSeconds(5)));
            var topic = $"late-{number}";
            try
            {
                await scenario.CreateTopicAsync(topic, partitions: 1, replicas: 2);
            }
            catch (KafkaException)
            {
                // A broker or the controller is restarting, and the next topic follows.
                continue;
            }
            await BulkRecords.WriteAsync(scenario.Express.Client, topic, partitions: 1, count: 5);
            created.Add(topic);
        }
        Assert.NotEmpty(created);
        return created;
    }

    private static async Task AssertOnlyNewVolumesAsync(
        LocalDiskScenario scenario,
        List<V1PersistentVolumeClaim> released
    )
    {
        Assert.Equal(
            Enumerable.Repeat("local-fast", 6),
            (await scenario.ListPvcsAsync()).Select(pvc => pvc.Spec.StorageClassName)
        );
        Assert.NotEmpty(released);
        Assert.All(released, pvc => Assert.Empty(FoldersIn(pvc, "*")));
        await BulkRecords.AssertAllPresentAsync(scenario.Express.Client, "letters", Partitions, Records);
        await BulkRecords.AssertAllPresentAsync(scenario.Express.Client, "drafts", 3, 900);
    }

    private static string[] FoldersIn(V1PersistentVolumeClaim pvc, string pattern) =>
        Path.Combine(LocalVolumes.FolderOf(pvc), "logs") is var logs && Directory.Exists(logs)
            ? Directory.GetDirectories(logs, pattern)
            : [];
}
