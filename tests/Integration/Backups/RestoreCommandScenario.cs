using Confluent.Kafka;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>A backup in a folder that a test restores with the CLI.</summary>
internal sealed class RestoreCommandScenario(SourceKafka target) : IDisposable
{
    public BackupFolder Folder { get; } = new();

    public string Topic { get; } = $"orders-{Guid.NewGuid():N}";

    public string Bootstrap { get; init; } = target.Connection.Bootstrap;

    /// <summary>Creates <see cref="Topic"/> with a record of each age, backs it up and deletes it.</summary>
    public async Task BackUpAsync(SourceKafka source, int[] agesInDays, params string[] config)
    {
        await source.CreateTopicAsync(Topic, 1, config);
        using var producer = source.CreateProducer();
        foreach (var age in agesInDays)
        {
            var timestamp = new Timestamp(TimeProvider.System.GetUtcNow().AddDays(-age));
            await producer.ProduceAsync(
                Topic,
                new()
                {
                    Key = [1],
                    Value = [2],
                    Timestamp = timestamp,
                }
            );
        }

        using var backup = new SteppedBackup(source, Folder, SteppedBackup.Selecting(Topic));
        await backup.RunRoundAsync();
        await source.DeleteTopicAsync(Topic);
    }

    public Task<ToolRun> RunAsync(params string[] arguments) =>
        BackupCli.RunAsync([.. arguments, "--from", Folder.Location.Path!, "--bootstrap-servers", Bootstrap]);

    /// <summary>Runs a dry run, which must change nothing, and then the restore. Both must have this result.</summary>
    public async Task AssertRestoreAsync(int exitCode, string[] messages, params string[] flags)
    {
        var files = ListFiles();
        var topics = CountTopics();
        var dryRun = await RunAsync(["restore", "--dry-run", .. flags]);
        Assert.Equal(files, ListFiles());
        Assert.Equal(topics, CountTopics());

        foreach (var run in new[] { await RunAsync(["restore", .. flags]), dryRun })
        {
            var hasMessages = messages.All(message => run.Error.Contains(message, StringComparison.Ordinal));
            Assert.True(run.ExitCode == exitCode && hasMessages, $"{run.CommandLine}: {run.ExitCode}\n{run.Error}");
        }

        if (exitCode == 0)
            return;
        Assert.Equal(files, ListFiles());
        Assert.Equal(topics, CountTopics());
    }

    public string[] ListFiles() =>
        [.. Directory.GetFiles(Folder.Location.Path!, "*", SearchOption.AllDirectories).Order(StringComparer.Ordinal)];

    public void Dispose() => Folder.Dispose();

    private int CountTopics() =>
        target.Admin.GetMetadata(SourceKafka.Timeout).Topics.Count(topic => topic.Topic == Topic);
}
