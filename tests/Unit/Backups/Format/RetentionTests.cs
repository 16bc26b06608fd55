using GitOpsKafka.Backup;
using GitOpsKafka.Backup.Capture.Monitoring;
using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Format.Checkpoints;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;
using GitOpsKafka.Tests.Support.Git;

namespace GitOpsKafka.Tests.Unit.Backups.Format;

public sealed class RetentionTests
{
    private static readonly CancellationToken None = CancellationToken.None;

    private readonly MemoryObjectStore _store = new();

    [Fact]
    public async Task Checkpoint_at_the_start_of_the_period_keeps_what_kafka_had_then()
    {
        var backup = await CreateRollingBackupAsync(_store, rounds: 10);

        var result = await backup.Retention(minutes: 4).RunAsync(None);

        Assert.Equal(7, result.First?.Sequence);
        Assert.Equal(4, _store.Keys("checkpoints/").Length);
        Assert.Equal(6, _store.Keys("packs/").Length);
        var reader = await BackupReader.OpenAsync(backup.Repository, None);
        Assert.Equal(2, (await StoredTotals.OfExpiredCheckpointsAsync(reader, damage => throw damage, None)).Records);
        Assert.Equal([4, 5, 6], await backup.ReadOffsetsAsync(7, "orders"));
        Assert.Equal([4, 5, 6, 7, 8, 9], await backup.ReadOffsetsAsync(10, "orders"));
        var error = await Assert.ThrowsAsync<BackupException>(() => backup.ReadAsync(6));
        Assert.Equal(BackupReasons.BackupNotFound, error.Reason);
    }

    [Fact]
    public async Task Records_that_kafka_still_has_never_expire()
    {
        var backup = await SampleBackup.CreateAsync(_store);
        backup.CreateTopic("ledger");
        backup.Produce("ledger", 2);
        await backup.CommitAsync();
        backup.Time.Advance(TimeSpan.FromDays(400));
        await backup.CommitAsync();

        await backup.Retention(minutes: 1).RunAsync(None);

        Assert.Equal([ObjectKeys.Checkpoint(2)], _store.Keys("checkpoints/"));
        Assert.Equal([0, 1], await backup.ReadOffsetsAsync(2, "ledger"));
    }

    [Fact]
    public async Task Last_complete_checkpoint_stays_however_old_it_is()
    {
        var backup = await CreateRollingBackupAsync(_store, rounds: 2);
        await backup.CommitAsync(draft => draft with { IsComplete = false });
        backup.Time.Advance(TimeSpan.FromDays(400));

        var result = await backup.Retention(minutes: 1).RunAsync(None);

        Assert.Equal(2, result.First?.Sequence);
        Assert.Equal([0, 1], await backup.ReadOffsetsAsync(2, "orders"));
    }

    [Fact]
    public async Task Compacted_topic_expires_only_through_a_newer_base()
    {
        var backup = await SampleBackup.CreateAsync(_store);
        var retention = backup.Retention(minutes: 0);
        backup.CreateTopic("customers", isCompacted: true);
        backup.Produce("customers", 4);
        var oldBase = await backup.CommitAsync();
        backup.Update("customers", 0, state => state with { LogStartOffset = 4 });
        backup.AddToPendingBase("customers", SampleRecord.At(1));
        await backup.CommitAsync();
        await backup.CommitAsync();
        await retention.RunAsync(None);
        Assert.Equal([0, 1, 2, 3], await backup.ReadOffsetsAsync(3, "customers"));

        backup.AddToPendingBase("customers", SampleRecord.At(3));
        backup.Update("customers", 0, state => state with { Generation = 2, PendingBase = null });
        await backup.CommitAsync();
        await retention.RunAsync(None);

        Assert.Equal([1, 3], await backup.ReadOffsetsAsync(4, "customers"));
        Assert.DoesNotContain(oldBase.Packs[0].Key, _store.Keys());
    }

    [Fact]
    public async Task Deleted_blocks_stay_expired_when_a_topic_becomes_compacted()
    {
        var backup = await CreateRollingBackupAsync(_store, rounds: 6);
        await backup.Retention(minutes: 0).RunAsync(None);
        backup.Topics["orders"] = backup.Topics["orders"] with { IsCompacted = true };
        await backup.CommitAsync();

        await backup.Retention(minutes: 0).RunAsync(None);

        Assert.Equal([3, 4, 5], await backup.ReadOffsetsAsync(7, "orders"));
    }

    [Fact]
    public async Task Deleted_topic_stays_until_its_last_checkpoint_expires()
    {
        var backup = await CreateRollingBackupAsync(_store, rounds: 2);
        backup.Topics.Remove("orders");
        await backup.CommitAsync();

        await backup.Retention(minutes: 2).RunAsync(None);
        var listing = await (await BackupReader.OpenAsync(backup.Repository, None)).ListAsync(None);
        Assert.Equal(2, listing.LastCompleteByTopic()["orders"].Sequence);
        Assert.Equal([0, 1], await backup.ReadOffsetsAsync(2, "orders"));

        await backup.Retention(minutes: 1).RunAsync(None);
        string[] remaining = ["checkpoints/000000000003", "format.json", "probe", "retention/000000000003"];
        Assert.Equal(remaining, _store.Keys().Except(remaining.Select(Copies.KeyOf)));
    }

    [Fact]
    public async Task Packs_of_a_killed_round_are_deleted_but_not_those_of_the_current_round_or_foreign_objects()
    {
        var backup = await CreateRollingBackupAsync(_store, rounds: 1);
        backup.Produce("orders", 1);
        var killed = await backup.WritePacksAsync();
        await backup.CommitAsync();
        backup.Produce("orders", 1);
        var current = await backup.WritePacksAsync();
        _store.Objects["packs/000000000001-notes.txt"] = [];
        var before = _store.Keys();

        await backup.Retention(minutes: null).RunAsync(None);

        Assert.Equal([killed.Packs[0].Key], before.Except(_store.Keys()));
        await backup.Writer.CommitAsync(current, None);
        Assert.Equal([0, 1, 2], await backup.ReadOffsetsAsync(3, "orders"));
    }

    [Fact]
    public async Task Run_that_is_killed_at_any_write_leaves_an_intact_backup_and_the_next_run_finishes()
    {
        var original = await CreateRollingBackupAsync(_store, rounds: 12);
        await original.Retention(minutes: 9).RunAsync(None);
        var finished = await ReopenAsync(_store.Copy());
        await finished.Retention(minutes: 2).RunAsync(None);
        var expected = ((MemoryObjectStore)finished.Repository.Store).Keys();

        var kills = 0;
        for (var isKilled = true; isKilled; kills++)
        {
            var store = _store.Copy();
            var backup = await ReopenAsync(store);
            var budget = kills;
            store.Before = (verb, _) =>
                verb is "write" or "delete" && budget-- <= 0 ? throw new IOException("killed") : Task.CompletedTask;
            isKilled = await Record.ExceptionAsync(() => backup.Retention(minutes: 2).RunAsync(None)) is IOException;
            store.Before = (_, _) => Task.CompletedTask;

            Assert.Empty((await backup.VerifyAsync()).Findings);
            await backup.Retention(minutes: 2).RunAsync(None);
            Assert.Equal(expected, store.Keys());
        }

        Assert.True(kills > 10);

        async Task<SampleBackup> ReopenAsync(MemoryObjectStore store)
        {
            var backup = await SampleBackup.CreateAsync(store);
            backup.Time.SetUtcNow(original.Time.GetUtcNow());
            return backup;
        }
    }

    [Fact]
    public async Task Unfinished_restore_suspends_retention_until_it_is_released()
    {
        var backup = await CreateRollingBackupAsync(_store, rounds: 10);
        var retention = backup.Retention(minutes: 1);
        await BackupReader.OpenPinnedAsync(backup.Repository, "undo", backup.Time, None);

        var pinned = await retention.RunAsync(None);
        await RestorePins.ReleaseAsync(backup.Repository, "undo", None);
        var released = await retention.RunAsync(None);

        Assert.Equal((1, 0, "undo"), (pinned.First!.Sequence, pinned.DeletedObjects, Assert.Single(pinned.PinnedBy)));
        Assert.Equal(10, released.First?.Sequence);
    }

    [Fact]
    public async Task Restore_that_pins_during_a_run_resumes_with_the_same_records()
    {
        var backup = await CreateRollingBackupAsync(_store, rounds: 10);
        _store.Before = (verb, key) =>
            verb == "write" && key.StartsWith("retention/", StringComparison.Ordinal)
                ? BackupReader.OpenPinnedAsync(backup.Repository, "undo", backup.Time, None)
                : Task.CompletedTask;

        var result = await backup.Retention(minutes: 1).RunAsync(None);

        Assert.Equal((10, 0), (result.First!.Sequence, result.DeletedObjects));
        var resumed = await BackupReader.OpenPinnedAsync(backup.Repository, "undo", backup.Time, None);
        Assert.Equal(5, (await SampleBackup.ReadAsync(resumed, 5))["orders/0"].Count);
    }

    [Fact]
    public async Task Pod_logs_the_pins_and_the_damage_that_a_run_has_found()
    {
        var backup = await CreateRollingBackupAsync(_store, rounds: 3);
        await BackupReader.OpenPinnedAsync(backup.Repository, "undo", backup.Time, None);
        await _store.DeleteAsync(ObjectKeys.Checkpoint(3), None);
        var log = new MemoryLog<CaptureMonitor>();
        using var meters = new UnobservedMeters();
        var monitor = new CaptureMonitor(new CaptureMetrics(meters), TimeSpan.FromMinutes(1), log);

        monitor.RetentionRan(await backup.Retention(minutes: 1).RunAsync(None));

        Assert.Contains(log.Lines, line => line.Contains("restore undo is unfinished", StringComparison.Ordinal));
        Assert.Contains(log.Lines, line => line.Contains(ObjectKeys.Checkpoint(3), StringComparison.Ordinal));
    }

    [Fact]
    public async Task Pin_of_an_abandoned_restore_expires()
    {
        var backup = await CreateRollingBackupAsync(_store, rounds: 3);
        await BackupReader.OpenPinnedAsync(backup.Repository, "undo", backup.Time, None);
        backup.Time.Advance(RestorePins.Lifetime);

        var result = await backup.Retention(minutes: 1).RunAsync(None);

        Assert.Equal(3, result.First?.Sequence);
    }

    [Fact]
    public async Task Missing_catalog_keeps_its_packs_until_its_records_expire()
    {
        var backup = await CreateRollingBackupAsync(_store, rounds: 10);
        await backup.Retention(minutes: 5).RunAsync(None);
        var catalog = _store.Keys("catalog/")[0];
        await _store.DeleteAsync(catalog, None);

        var result = await backup.Retention(minutes: 4).RunAsync(None);
        Assert.Equal(catalog, Assert.Single(result.Damaged).Key);
        Assert.Equal([4, 5, 6], await backup.ReadOffsetsAsync(7, "orders"));

        await backup.Retention(minutes: 1).RunAsync(None);
        Assert.Equal(3, _store.Keys("packs/").Length);
        Assert.Empty((await backup.VerifyAsync()).Findings);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task Every_retained_checkpoint_of_a_random_history_has_all_that_kafka_had(int seed)
    {
        var random = new Random(seed);
        var backup = await SampleBackup.CreateAsync(_store, isEncrypted: seed == 1);
        var retention = backup.Retention(minutes: seed == 3 ? 70 : 6);
        var checkpoints = new List<Checkpoint>();
        for (var round = 0; round < (seed == 3 ? 140 : 60); round++)
        {
            foreach (var name in new[] { "customers", "ledger", "orders" })
            {
                if (!backup.Topics.ContainsKey(name) || random.Next(25) == 0)
                    backup.CreateTopic(name, isCompacted: name == "customers");
                backup.Produce(name, random.Next(3));
                if (name == "orders" && random.Next(4) == 0)
                    backup.Update(name, 0, state => state with { LogStartOffset = state.NextOffset });
            }

            checkpoints.Add(await backup.CommitAsync(draft => draft with { IsComplete = random.Next(4) > 0 }));
            if (random.Next(3) > 0)
                continue;
            var first = (await retention.RunAsync(None)).First?.Sequence ?? 1;
            var checkpoint = checkpoints[random.Next(2) == 0 ? (int)first - 1 : random.Next((int)first - 1, round + 1)];
            foreach (var topic in checkpoint.Topics)
            {
                var offsets = await backup.ReadOffsetsAsync(checkpoint.Sequence, topic.Name);
                var state = topic.Partitions[0];
                Assert.True(offsets.Count >= state.NextOffset - state.LogStartOffset);
                Assert.Equal(offsets.Select((_, index) => state.NextOffset - offsets.Count + index), offsets);
            }

            var report = await backup.VerifyAsync(download: false);
            Assert.Equal(checkpoints.Exists(stored => stored.IsComplete) ? 0 : 1, report.Findings.Count);
            Assert.Equal(report.Packs, _store.Keys("packs/").Length);
        }
    }

    /// <summary>Each round adds one record, and Kafka keeps the last three.</summary>
    internal static async Task<SampleBackup> CreateRollingBackupAsync(MemoryObjectStore store, int rounds)
    {
        var backup = await SampleBackup.CreateAsync(store);
        backup.CreateTopic("orders");
        for (var round = 0; round < rounds; round++)
        {
            backup.Produce("orders", 1);
            backup.Update("orders", 0, state => state with { LogStartOffset = Math.Max(state.NextOffset - 3, 0) });
            await backup.CommitAsync();
        }

        return backup;
    }
}
