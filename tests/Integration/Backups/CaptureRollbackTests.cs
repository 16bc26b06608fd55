using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>Backs up a real broker whose disk is replaced with an earlier snapshot between two rounds.</summary>
public sealed class CaptureRollbackTests
{
    private static readonly string[] Topics = ["shop.equal", "shop.longer", "shop.shorter"];

    /// <param name="hasLaterEpoch">Whether the lost records have a higher leader epoch than the new ones.</param>
    [SkippableTheory]
    [Trait("Category", "Soak")]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Rolled_back_log_begins_a_new_history(bool hasLaterEpoch)
    {
        Skip.If(TestDependencies.Current.KafkaSkipReason is not null, TestDependencies.Current.KafkaSkipReason);
        var settings = new Dictionary<string, string> { ["broker.session.timeout.ms"] = "20000" };
        await using var broker = await KafkaBroker.StartNewAsync(default, settings: settings);
        using var kafka = new SourceKafka(broker.BootstrapServers);
        using var folder = new BackupFolder();
        using var backup = new SteppedBackup(kafka, folder, SteppedBackup.Selecting("shop."));
        foreach (var topic in Topics.Append("shop.untouched"))
        {
            await kafka.CreateTopicAsync(topic);
            await kafka.ProduceAsync(topic, 0, "kept");
        }

        var snapshot = $"{broker.DataFolder}.snapshot";
        await broker.StopAsync(default);
        (await ToolRun.RunAsync("cp", ["-a", broker.DataFolder, snapshot], default)).EnsureSuccess();
        await broker.StartAsync(default);
        if (hasLaterEpoch)
        {
            await broker.StopAsync(default);
            await broker.StartAsync(default);
        }

        foreach (var topic in Topics)
            await kafka.ProduceAsync(topic, 0, "lost", "lost");
        var before = await backup.RunRoundAsync();
        await broker.KillAsync();
        Directory.Delete(broker.DataFolder, recursive: true);
        Directory.Move(snapshot, broker.DataFolder);
        await broker.StartAsync(default);
        await kafka.ProduceAsync("shop.shorter", 0, "new");
        await kafka.ProduceAsync("shop.equal", 0, "new", "new");
        await kafka.ProduceAsync("shop.longer", 0, "new", "new", "new");

        var after = await backup.RunRoundAsync();

        foreach (var topic in Topics)
        {
            Assert.Equal(kafka.Consume(topic), await folder.ReadAsync(after, topic));
            Assert.Equal(["kept", "lost", "lost"], await folder.ReadValuesAsync(before, topic));
        }

        Assert.True(after.IsComplete);
        Assert.Equal([2, 2, 2, 1], after.Topics.Select(topic => topic.Partitions[0].Generation));
        Assert.Equal(3, backup.Report.Warnings.Count(warning => warning.Reason == BackupReasons.LogTruncated));
        var epochs = new[] { before, after }.Select(checkpoint => checkpoint.Topics[0].Partitions[0].LeaderEpoch);
        Assert.Equal(hasLaterEpoch ? 2 : 1, epochs.Distinct().Count());
    }
}
