using GitOpsKafka.Backup;
using GitOpsKafka.Backup.Restore;
using GitOpsKafka.Backup.Restore.Journal;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>Tests restores whose journal is not in the store of the backup.</summary>
[Collection(SharedCaptureBrokers.Collection)]
public sealed class RestoreJournalTests(SharedCaptureBrokers brokers)
{
    [SkippableFact]
    public async Task Commands_leave_the_backup_unchanged_and_can_share_a_journal_among_backups()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        using var journal = new BackupFolder();
        string[] flags = ["--id", "undo", "--journal", journal.Location.Path!];
        for (var backups = 0; backups < 2; backups++)
        {
            using var command = new RestoreCommandScenario(kafka);
            await command.BackUpAsync(kafka, [0, 0]);
            var files = command.ListFiles();

            await command.AssertRestoreAsync(0, [], flags);

            Assert.Equal(2, kafka.Consume(command.Topic).Count);
            var offsets = await BackupCli.RunAsync(["offsets", "--from", command.Folder.Location.Path!, .. flags]);
            Assert.Contains("\"count\":2", offsets.Output);
            Assert.Contains("has completed", (await command.RunAsync(["cancel", .. flags])).Error);
            Assert.Equal(files, command.ListFiles());
        }
    }

    [SkippableTheory]
    [InlineData(BackupReasons.StorageFull, false)]
    [InlineData(BackupReasons.StorageAccessDenied, true)]
    public async Task Restore_whose_store_stops_accepting_writes_resumes_or_starts_over(string reason, bool cancels)
    {
        var scenario = await RestoreScenario.CreateAsync((await brokers.GetAsync()).Kafka);
        await scenario.BackUpOrdersAsync(20);
        scenario.BeforeDownload(2, () => RestoreRecordTests.CrashAfterAsync(scenario, records: 10));
        await scenario.FailAsync(BackupReasons.RestoreInvalid);
        scenario.Store.Before = (verb, _) =>
            verb is "write" or "delete" ? throw new BackupException(reason, "Failed to write.") : Task.CompletedTask;

        using var blocked = CreateRunner(scenario, journal: null, TimeSpan.Zero);
        await blocked.RunAsync(default);
        Assert.Equal(reason, blocked.Report.Fault?.Reason);
        Assert.Contains("--journal or spec.journal", blocked.Report.Fault!.Message);

        var journal = new MemoryObjectStore();
        if (cancels)
        {
            using var canceled = CreateRunner(scenario, journal, SourceKafka.Timeout);
            await canceled.CancelAsync(deleteTopics: true, default);
            Assert.Equal(BackupReasons.RestoreCanceled, canceled.Report.Fault?.Reason);
            Assert.Empty(await scenario.ReadAclsAsync(scenario.Orders));
            scenario.Settings = scenario.Settings with { Point = new RestorePoint { Checkpoint = 2 } };
        }

        using var runner = CreateRunner(scenario, journal, SourceKafka.Timeout);
        await runner.RunAsync(default);

        Assert.Null(runner.Report.Fault);
        Assert.Equal(RestoreScenario.Sequence(20), scenario.Read(scenario.Orders));
        Assert.Empty(await scenario.ReadAclsAsync(scenario.Orders));
    }

    private static RestoreRunner CreateRunner(RestoreScenario scenario, MemoryObjectStore? journal, TimeSpan timeout) =>
        new(
            token => RestoreStore.OpenAsync(scenario.Store, journal, key: null, token),
            scenario.Kafka.Client,
            scenario.Settings,
            TimeProvider.System,
            NullLogger.Instance
        )
        {
            RetryTimeout = timeout,
        };
}
