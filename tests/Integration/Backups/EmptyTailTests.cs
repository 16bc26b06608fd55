namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>Backs up logs whose last offsets have no batch, as the log cleaner of older brokers leaves them.</summary>
public sealed class EmptyTailTests
{
    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Absent_offsets_are_skipped_even_if_the_topic_is_no_longer_compacted()
    {
        Skip.If(TestDependencies.Current.KafkaSkipReason is not null, TestDependencies.Current.KafkaSkipReason);
        await using var broker = await KafkaBroker.StartNewAsync(default);
        using var kafka = new SourceKafka(broker.BootstrapServers);
        using var folder = new BackupFolder();
        using var backup = new SteppedBackup(kafka, folder, SteppedBackup.Selecting(""));
        string[] policies = ["compact", "delete"];
        foreach (var policy in policies)
        {
            await kafka.CreateTopicAsync(policy, 1, $"cleanup.policy={policy}");
            await kafka.ProduceAsync(policy, 0, "anna:1");
        }

        await broker.StopAsync(default);
        foreach (var policy in policies)
            await File.WriteAllBytesAsync(Path.Combine(broker.DataFolder, $"{policy}-0", $"{10:D20}.log"), []);
        await broker.StartAsync(default);

        await Eventually.TrueAsync(async () => (await backup.RunRoundAsync()).IsComplete, "a recovery point");

        var checkpoint = await folder.ReadCheckpointAsync();
        Assert.Equal([10, 10], checkpoint.Topics.Select(topic => topic.Partitions[0].NextOffset));
        foreach (var policy in policies)
            Assert.Equal(["anna:1"], await folder.ReadValuesAsync(checkpoint, policy));
    }
}
