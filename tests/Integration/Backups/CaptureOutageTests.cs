using Confluent.Kafka.Admin;
using GitOpsKafka.Backup.Format.Checkpoints;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Clients.Kafka.Records;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>Backs up a cluster of three real nodes while one of them stops.</summary>
public sealed class CaptureOutageTests
{
    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Stopped_broker_affects_only_the_partitions_and_groups_without_another_replica()
    {
        Skip.If(TestDependencies.Current.KafkaSkipReason is not null, TestDependencies.Current.KafkaSkipReason);
        var settings = new Dictionary<string, string>
        {
            ["offsets.topic.num.partitions"] = "1",
            ["offsets.topic.replication.factor"] = "1",
            ["min.insync.replicas"] = "1",
        };
        await using var brokers = await KafkaBrokers.StartAsync(3, default, settings: settings);
        using var kafka = new SourceKafka(brokers.BootstrapServers);
        using var folder = new BackupFolder();
        using var backup = new SteppedBackup(kafka, folder, SteppedBackup.Selecting("shop."));
        var coordinator = await Eventually.GetAsync(
            async () => (await kafka.Client.FindCoordinatorsAsync(["shop.billing"], default))["shop.billing"].Value,
            "the group coordinator"
        );
        var topic = await kafka.CreateTopicAsync(
            new TopicSpecification
            {
                Name = "shop.orders",
                NumPartitions = 1,
                ReplicasAssignments = new() { [0] = [coordinator.Id, (coordinator.Id % 3) + 1] },
            }
        );
        await kafka.CreateTopicAsync(
            new TopicSpecification
            {
                Name = "shop.single",
                NumPartitions = 1,
                ReplicasAssignments = new() { [0] = [coordinator.Id] },
            }
        );
        await kafka.ProduceAsync("shop.orders", 0, "a");
        await kafka.ProduceAsync("shop.single", 0, "b");
        await kafka.CommitAsync("shop.billing", "shop.orders", 0, 1);
        await backup.RunRoundAsync();

        await brokers.Nodes.Single(node => node.NodeId == coordinator.Id).StopAsync(default);
        await kafka.ProduceAsync("shop.orders", 0, "c");
        var first = await backup.RunRoundAsync("before-deletion");
        var second = await backup.RunRoundAsync("before-deletion");

        Assert.Equal((false, true), (first.IsComplete, second.IsComplete));
        Assert.Empty(second.CompletedRequests);
        Assert.Equal(["a", "c"], await folder.ReadValuesAsync(second, "shop.orders"));
        Assert.Equal(1, second.Topics[0].Partitions[0].Generation);
        Assert.Equal(["b"], await folder.ReadValuesAsync(second, "shop.single"));
        Assert.True(second.Topics[1].Partitions[0].IsUnavailable);
        Assert.Equal([new GroupOffset("shop.orders", 0, 1)], Assert.Single(second.Groups).Offsets);
        Assert.Equal(
            [BackupReasons.KafkaRequestFailed, BackupReasons.PartitionUnavailable],
            backup.Report.Warnings.Select(warning => warning.Reason)
        );

        // A read that began with the former leader finds the new one.
        var read = new PartitionRead(topic.Partitions[0], from: 0, end: 2);
        using var fetcher = new PartitionFetcher(kafka.Client, TimeProvider.System);
        var offsets = new List<long>();
        await fetcher.ReadAsync([read], Collect, default);
        Assert.Equal([0, 1], offsets);

        ValueTask Collect(PartitionRead _, RecordCursor cursor)
        {
            while (cursor.MoveNext())
                offsets.Add(cursor.Offset);
            return ValueTask.CompletedTask;
        }
    }
}
