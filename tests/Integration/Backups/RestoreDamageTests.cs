using GitOpsKafka.Backup;
using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Format.Checkpoints;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Backup.Restore.Journal;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;
using static GitOpsKafka.Tests.Integration.Backups.RestoreScenario;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>Tests restores during which the backup is damaged or repaired.</summary>
[Collection(SharedCaptureBrokers.Collection)]
public sealed class RestoreDamageTests(SharedCaptureBrokers brokers)
{
    [SkippableTheory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Omitted_range_stays_omitted_after_an_interruption_and_a_repair(bool isIndexLost)
    {
        var scenario = await CreateScenarioAsync();
        var (pack, original) = DamageSecondPack(scenario, isIndexLost);
        await InterruptAsync(scenario, beforeWriting: "offsets/");
        scenario.Store.Objects[pack] = original;

        await AssertRestoredWithoutSecondPackAsync(scenario);
    }

    [SkippableFact]
    public async Task No_record_after_a_damaged_block_is_written_before_the_journal_has_the_range()
    {
        var scenario = await CreateScenarioAsync();
        var (pack, original) = DamageSecondPack(scenario, isIndexLost: false);
        await InterruptAsync(scenario, beforeWriting: "progress/000000000002");
        Assert.Equal(10, await scenario.Kafka.GetOffsetAsync(scenario.Orders, OffsetKind.HighWatermark));
        scenario.Store.Objects[pack] = original;

        Assert.Empty((await scenario.RestoreAsync()).Missing);
        Assert.Equal(Sequence(30), scenario.Read(scenario.Orders));
    }

    [SkippableFact]
    public async Task Pack_that_is_lost_after_planning_is_omitted()
    {
        var scenario = await CreateScenarioAsync();
        scenario.Store.Before = (verb, key) =>
        {
            if (verb == "write" && key == "restores/undo/progress/000000000001")
                DamageSecondPack(scenario, isIndexLost: true);
            return Task.CompletedTask;
        };

        await AssertRestoredWithoutSecondPackAsync(scenario);
    }

    [SkippableTheory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Damage_in_written_but_unverified_records_requires_restoring_that_topic_again(bool isIndexLost)
    {
        var scenario = await CreateScenarioAsync();
        await InterruptAsync(scenario, beforeWriting: "offsets/");
        DamageSecondPack(scenario, isIndexLost);

        var report = await scenario.FailAsync(BackupReasons.BackupCorrupt);

        Assert.Contains("delete the restored topic", report.Fault!.Message);
        await scenario.Kafka.DeleteTopicAsync(scenario.Orders);
        await AssertRestoredWithoutSecondPackAsync(scenario);
    }

    [SkippableFact]
    public async Task Checkpoint_that_is_lost_after_writing_does_not_turn_markers_into_losses()
    {
        var scenario = await CreateScenarioAsync();
        scenario.Backup.Add(scenario.Orders, 0, SampleRecord.At(31));
        await scenario.CommitAsync();
        await InterruptAsync(scenario, beforeWriting: "offsets/");
        LoseCheckpoint(scenario, 4);

        Assert.Empty((await scenario.RestoreAsync()).Missing);
        Assert.Equal(Renumber([.. Sequence(30), SampleRecord.At(31)]), scenario.Read(scenario.Orders));
    }

    [SkippableFact]
    public async Task Fallback_to_an_earlier_checkpoint_is_still_reported_after_an_interruption()
    {
        var scenario = await CreateScenarioAsync();
        LoseCheckpoint(scenario, 4);
        await InterruptAsync(scenario, beforeWriting: "report");

        Assert.Equal($"{scenario.Orders}/0 30..", SampleDamage.Describe((await scenario.RestoreAsync()).Missing));
    }

    [SkippableFact]
    public async Task Many_damaged_blocks_are_recorded_in_one_step()
    {
        var scenario = await CreateAsync((await brokers.GetAsync()).Kafka);
        scenario.Backup.BlockLength = 1;
        await scenario.BackUpOrdersAsync(50, partitions: 2);
        await scenario.Backup.Retention(minutes: 0).RunAsync(default);
        foreach (var pack in scenario.Store.Keys(ObjectKeys.Packs)[..4])
            await scenario.Store.DeleteAsync(pack, default);

        var report = await scenario.RestoreAsync();

        Assert.Equal(
            (8, 80, 20),
            (report.Missing.Count, report.Missing.Sum(range => range.Records), report.RestoredRecords)
        );

        // The other steps are the start, the verification, the group and the end.
        Assert.Equal(5, scenario.Store.Keys("restores/undo/progress/").Length);
    }

    private static void LoseCheckpoint(RestoreScenario scenario, long sequence)
    {
        var key = ObjectKeys.Checkpoint(sequence);
        scenario.Store.Objects[key] = scenario.Store.Objects[Copies.KeyOf(key)] = [];
    }

    private static (string Key, byte[] Original) DamageSecondPack(RestoreScenario scenario, bool isIndexLost)
    {
        var key = scenario.Store.Keys(ObjectKeys.Packs)[1];
        var original = scenario.Store.Objects[key];
        scenario.Store.Objects[key] = isIndexLost ? [] : SampleDamage.Flip(original, 20);
        return (key, original);
    }

    private static async Task InterruptAsync(RestoreScenario scenario, string beforeWriting)
    {
        scenario.Store.Before = (verb, key) =>
            verb == "write" && key.StartsWith($"restores/undo/{beforeWriting}", StringComparison.Ordinal)
                ? throw new BackupException(BackupReasons.StorageAccessDenied, "The test interrupts the restore.")
                : Task.CompletedTask;
        await scenario.FailAsync(BackupReasons.StorageAccessDenied);
        scenario.Store.Before = (_, _) => Task.CompletedTask;
    }

    private static async Task AssertRestoredWithoutSecondPackAsync(RestoreScenario scenario)
    {
        var report = await scenario.RestoreAsync();

        Assert.Equal($"{scenario.Orders}/0 10..20", SampleDamage.Describe(report.Missing));
        Assert.Equal((20, 20), (report.TotalRecords, report.RestoredRecords));
        Assert.Equal(Renumber([.. Sequence(10), .. Sequence(30)[20..]]), scenario.Read(scenario.Orders));
        Assert.Equal(SampleRecord.At(25).Value, scenario.ReadNext(scenario.Billing, scenario.Orders)?.Value);
        var runs = new List<(long Source, long Target, long Count)>();
        var journal = new RestoreJournal(scenario.Backup.Repository, "undo");
        await journal.ReadOffsetsAsync(map => runs.AddRange(map.EnumerateRuns()), default);
        Assert.Equal([(0, 0, 10), (20, 10, 10), (30, 20, 0)], runs);
    }

    private async Task<RestoreScenario> CreateScenarioAsync()
    {
        var scenario = await CreateAsync((await brokers.GetAsync()).Kafka);
        await scenario.BackUpOrdersAsync(30);
        await scenario.CommitAsync(new GroupState(scenario.Billing, [new(scenario.Orders, 0, 25)]));
        return scenario;
    }
}
