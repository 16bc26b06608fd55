using Confluent.Kafka;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>Backs up a real broker that responds without records while its remote storage is slow.</summary>
public sealed class TieredCaptureTests
{
    private const string Tiered = "shop.archive";

    [SkippableFact]
    [Trait("Category", "Soak")]
    public Task Slow_remote_storage_loses_nothing_and_blocks_no_other_topic() => RunAsync("4.3.1");

    [SkippableFact]
    [Trait("Category", "Soak")]
    public Task Slow_remote_storage_of_Kafka_3_loses_nothing() => RunAsync("3.9.2");

    private static async Task RunAsync(string version)
    {
        var skipReason = TestDependencies.Current.KafkaVersionSkipReason(version);
        Skip.If(skipReason is not null, skipReason);
        var distribution = TestDependencies.Current.Kafka(version);
        using var storage = await TieredStorage.CreateAsync(distribution, default);
        var settings = storage.BrokerSettings;
        settings["broker.session.timeout.ms"] = "60000";
        await using var broker = await KafkaBroker.StartNewAsync(default, distribution, settings);
        using var kafka = new SourceKafka(broker.BootstrapServers);
        using var folder = new BackupFolder();
        using var backup = new SteppedBackup(kafka, folder, SteppedBackup.Selecting("shop."));
        var archived = await FillTieredTopicAsync(broker, kafka);
        var values = Enumerable.Range(0, 500).Select(key => $"{key}:1").ToList();
        await kafka.CreateTopicAsync("shop.users", 1, "cleanup.policy=compact");
        await kafka.CreateTopicAsync("shop.orders");
        await kafka.ProduceAsync("shop.users", 0, values);
        await kafka.ProduceAsync("shop.orders", 0, values);
        storage.SetReadDelay(TimeSpan.FromSeconds(5));

        var first = await backup.RunRoundAsync();
        Assert.Equal(values, await folder.ReadValuesAsync(first, "shop.users"));
        Assert.Equal(values, await folder.ReadValuesAsync(first, "shop.orders"));

        var second = await backup.RunRoundAsync("everything");
        Assert.Equal((false, true), (first.IsComplete, second.IsComplete));
        Assert.Empty(second.CompletedRequests);
        Assert.True(second.Topics[0].Partitions[0] is { IsUnavailable: true, NextOffset: 0 });
        var warning = Assert.Single(backup.Report.Warnings);
        Assert.Equal(BackupReasons.PartitionUnavailable, warning.Reason);
        Assert.Contains("remote.fetch.max.wait.ms", warning.Message, StringComparison.Ordinal);

        var restore = await BackupCli.RunAsync(
            "restore",
            $"--from={folder.Location.Path}",
            $"--bootstrap-servers={broker.BootstrapServers}",
            "--rename=*=copy.*",
            "--no-fence"
        );
        Assert.True(restore.ExitCode == 1, restore.Error);
        Assert.Matches($"{Tiered} +0 +from 0 on", restore.Output);
        Assert.Equal(kafka.Consume("shop.users"), kafka.Consume("copy.shop.users"));

        storage.SetReadDelay(TimeSpan.FromMilliseconds(100));
        await Eventually.TrueAsync(
            async () => (await backup.RunRoundAsync("everything")).CompletedRequests.Count == 1,
            "the copy of the tiered topic"
        );
        Assert.Equal(archived, await folder.ReadValuesAsync(await folder.ReadCheckpointAsync(), Tiered));
    }

    private static async Task<List<string>> FillTieredTopicAsync(KafkaBroker broker, SourceKafka kafka)
    {
        var config = TieredStorage.TopicSettings.Select(setting => $"{setting.Key}={setting.Value}");
        await kafka.CreateTopicAsync(Tiered, 1, [.. config]);
        var values = Enumerable.Range(0, 1500).Select(index => $"{index}".PadRight(1000, 'x')).ToList();
        using var producer = kafka.CreateProducer(
            new ProducerConfig { EnableIdempotence = true, BatchNumMessages = 100 }
        );
        await SourceKafka.ProduceAsync(producer, Tiered, 0, values);
        await Eventually.TrueAsync(
            () => Task.FromResult(TieredStorage.LocalLogStart(broker.DataFolder, Tiered, 0) > 0),
            "the deletion of the first local segment"
        );
        return values;
    }
}
