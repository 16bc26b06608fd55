namespace GitOpsKafka.Tests.Integration.Backups;

[Collection(SharedCaptureBrokers.Collection)]
public sealed class StaleMetadataTests(SharedCaptureBrokers brokers)
{
    private const string Topic = "stale.orders";

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Deleted_topic_does_not_get_the_offsets_of_its_successor()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        var deleted = await kafka.CreateTopicAsync(Topic);
        await kafka.ProduceAsync(Topic, 0, "a", "b");
        using var folder = new BackupFolder();
        using (var earlier = new SteppedBackup(kafka, folder, SteppedBackup.Selecting(Topic)))
            await earlier.RunRoundAsync();
        await kafka.DeleteTopicAsync(Topic);
        var successor = await kafka.CreateTopicAsync(Topic);
        await using var proxy = RewritingProxy.WithStaleTopicId(kafka.Connection.Bootstrap, deleted.Id, successor.Id);
        using var stale = new SourceKafka(proxy.Address);
        using var backup = new SteppedBackup(stale, folder, SteppedBackup.Selecting(Topic));

        var checkpoint = await backup.RunRoundAsync();

        // Otherwise the last checkpoint of the deleted topic, which an undo restores, would have no records.
        Assert.Empty(checkpoint.Topics);
    }
}
