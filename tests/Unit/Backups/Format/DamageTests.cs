using GitOpsKafka.Backup;
using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Restore;
using GitOpsKafka.Backup.Restore.Journal;
using GitOpsKafka.Backup.Verification;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;
using static GitOpsKafka.Tests.Support.Backups.SampleDamage;

namespace GitOpsKafka.Tests.Unit.Backups.Format;

/// <summary>Tests that a damaged object costs only the records that depend on it, and that those are listed.</summary>
public sealed class DamageTests
{
    private static readonly CancellationToken None = CancellationToken.None;

    private readonly MemoryObjectStore _store = new();
    private EncryptionKey? _key;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public Task Damage_in_any_object_stays_local(bool isEncrypted) => DamageEachObjectAsync(isEncrypted, step: 97);

    [Theory]
    [Trait("Category", "Soak")]
    [InlineData(false)]
    [InlineData(true)]
    public Task Damage_at_every_byte_stays_local(bool isEncrypted) => DamageEachObjectAsync(isEncrypted, step: 1);

    [Theory]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    public async Task Writer_and_retention_continue_after_any_damage_until_it_expires(bool isDeleted, bool hasCopy)
    {
        var sample = await CreateAsync(_store);
        await RestorePins.ReleaseAsync(sample.Backup.Repository, "other", None);
        var intact = _store.Copy();
        foreach (var key in intact.Keys().Except(hasCopy ? [] : [ObjectKeys.Format, ObjectKeys.Checkpoint(4)]))
        {
            _store.Objects.Clear();
            foreach (var (name, content) in intact.Objects.Where(item => hasCopy || item.Key != Copies.KeyOf(key)))
                _store.Objects[name] = content;
            var damaged = isDeleted ? null : Flip(intact.Objects[key], 5);
            Replace(key, damaged);
            var expected = sample.DependingOn(key, intact.Objects[key], damaged);
            await AssertOnlyMissingAsync(expected, key);

            var backup = await SampleBackup.CreateAsync(_store);
            backup.Time.Advance(TimeSpan.FromHours(1));
            foreach (var topic in backup.Writer.Last!.Topics)
                backup.Topics[topic.Name] = topic;
            await CommitAndExpireAsync(backup);
            await CommitAndExpireAsync(backup);
            await AssertOnlyMissingAsync(expected, key);

            foreach (var (topic, partition) in Partitions)
                backup.Update(topic, partition, state => state with { LogStartOffset = state.NextOffset });
            await CommitAndExpireAsync(backup);
            Assert.Empty(_store.Keys(ObjectKeys.Packs));
            Assert.Equal([ObjectKeys.Checkpoint(7)], _store.Keys(ObjectKeys.Checkpoints));
            Assert.Empty((await backup.VerifyAsync()).Findings);
        }
    }

    [Fact]
    public async Task Any_two_lost_objects_never_cause_an_unlisted_loss()
    {
        await CreateAsync(_store);
        foreach (var copy in _store.Keys("copies/"))
            Replace(copy, null);
        var intact = _store.Copy();
        var keys = intact.Keys().Except([ObjectKeys.Format]).ToList();
        foreach (var (first, second) in keys.SelectMany((_, index) => keys.Skip(index + 1), ValueTuple.Create))
        {
            _store.Objects[first] = _store.Objects[second] = [];
            await AssertOnlyMissingAsync((await ReadAsync()).Missing, $"{first} and {second}");
            Replace(first, intact.Objects[first]);
            Replace(second, intact.Objects[second]);
        }
    }

    [Fact]
    public async Task Lost_newest_checkpoint_is_a_loss_and_the_writer_begins_new_histories()
    {
        await CreateAsync(_store);
        var original = LoseCheckpoint(4);

        Assert.Equal("orders/0 15.., orders/1 15.., payments/0 15..", Describe((await ReadAsync()).Missing));
        Assert.Empty((await ReadAsync(checkpoint: 3)).Missing);
        var error = await Assert.ThrowsAsync<BackupException>(() => ReadAsync(checkpoint: 4));
        Assert.Equal(ObjectKeys.Checkpoint(4), Damage.Of(error)?.Key);

        var backup = await SampleBackup.CreateAsync(_store);
        Assert.Empty(backup.Writer.Last!.Topics);
        Assert.Equal(5, (await backup.CommitAsync()).Sequence);
        Replace(ObjectKeys.Checkpoint(4), original);
        Assert.Empty((await backup.VerifyAsync()).Findings);
    }

    [Fact]
    public async Task Lost_checkpoint_in_a_catalog_costs_only_its_own_recovery_point()
    {
        var backup = await RetentionTests.CreateRollingBackupAsync(_store, rounds: 60);
        await backup.Retention(minutes: null).RunAsync(None);
        Assert.Single(_store.Keys("copies/checkpoints/"));
        LoseCheckpoint(60);
        Assert.Equal("orders/0 59..", Describe((await ReadAsync()).Missing));

        await backup.CommitAsync();
        Assert.Equal(59, (await backup.Retention(minutes: 2).RunAsync(None)).First?.Sequence);
        Replace(_store.Keys(ObjectKeys.Catalogs).Single(), []);
        var (records, missing) = await ReadAsync();
        Assert.Empty(missing);
        Assert.Equal([57, 58, 59], records[("orders", 0)].Select(record => record.Offset));
    }

    [Fact]
    public async Task Packs_of_a_lost_checkpoint_are_used_only_where_no_other_attempt_contradicts_them()
    {
        var backup = await SampleBackup.CreateAsync(_store);
        backup.CreateTopic("orders", partitions: 2);
        await backup.CommitAsync();
        var killed = await SampleBackup.CreateAsync(_store);
        killed.Topics["orders"] = backup.Topics["orders"];
        killed.Add("orders", 0, SampleRecord.At(0) with { Value = SampleRecord.Hex("truncated by Kafka") });
        await killed.WritePacksAsync();
        backup.Produce("orders", 2);
        backup.Produce("orders", 2, partition: 1);
        await backup.CommitAsync();
        backup.Produce("orders", 1);
        backup.Add("orders", 1, SampleRecord.At(3));
        await backup.CommitAsync();
        LoseCheckpoint(2);

        var (records, missing) = await ReadAsync();

        // Nothing proves that offset 2 of partition 1 had no record.
        Assert.Equal("orders/0 0..2, orders/1 2..3", Describe(missing));
        Assert.Equal([SampleRecord.At(2)], records[("orders", 0)]);
        Assert.Equal([0, 1, 3], records[("orders", 1)].Select(record => record.Offset));
    }

    [Fact]
    public async Task Replaced_checkpoint_is_not_restored()
    {
        var repository = (await CreateAsync(_store)).Backup.Repository;
        var original = await repository.ReadCheckpointAsync(3, None);
        await repository.PutDocumentAsync(ObjectKeys.Checkpoint(3), original with { Packs = [] }, None);

        var error = await Assert.ThrowsAsync<BackupException>(() => ReadAsync());

        Assert.Contains("expects another hash", error.Message, StringComparison.Ordinal);
        Assert.Empty((await ReadAsync(checkpoint: 2)).Missing);
    }

    [Fact]
    public async Task Failure_of_any_request_is_not_damage()
    {
        await CreateAsync(_store);
        LoseCheckpoint(3);
        var requests = 0;
        var failing = 0;
        var outage = new BackupException(BackupReasons.StorageUnavailable, "The store is unavailable.");
        _store.Before = (_, _) => ++requests == failing ? throw outage : Task.CompletedTask;
        await ReadAsync();

        for (failing = requests; failing > 0; failing--)
        {
            requests = 0;
            Assert.Same(outage, await Record.ExceptionAsync(() => ReadAsync()));
        }
    }

    [Fact]
    public async Task Block_that_is_damaged_in_one_response_is_read_again()
    {
        await CreateAsync(_store);
        var pack = _store.Keys(ObjectKeys.Packs)[0];
        var reads = 0;
        _store.Before = (_, key) =>
        {
            if (key == pack && ++reads <= 2)
                Replace(pack, Flip(_store.Objects[pack], 5));
            return Task.CompletedTask;
        };

        Assert.Empty((await ReadAsync()).Missing);
        Assert.Equal(2, reads);
    }

    [Fact]
    public async Task Damaged_pin_suspends_retention_for_one_lifetime()
    {
        var backup = (await CreateAsync(_store)).Backup;
        Replace("pins/other", []);

        Assert.Equal(["other"], (await backup.Retention(minutes: 0).RunAsync(None)).PinnedBy);
        backup.Time.Advance(RestorePins.Lifetime);
        await CommitAndExpireAsync(backup);
    }

    [Fact]
    public async Task Damaged_horizon_or_plan_of_a_restore_blocks_no_reader()
    {
        var backup = (await CreateAsync(_store)).Backup;
        Replace("restores/other/horizon", []);
        Replace("restores/other/plan", []);

        Assert.Equal(
            2,
            (await BackupReader.OpenPinnedAsync(backup.Repository, "other", backup.Time, None)).FirstSequence
        );
        Assert.Empty(await new RestoreJournal(backup.Repository, "undo").ListOthersAsync("cluster", None));
    }

    private static async Task CommitAndExpireAsync(SampleBackup backup)
    {
        var checkpoint = await backup.CommitAsync();
        Assert.Equal(checkpoint.Sequence, (await backup.Retention(minutes: 0).RunAsync(None)).First?.Sequence);
    }

    private async Task DamageEachObjectAsync(bool isEncrypted, int step)
    {
        _key = isEncrypted ? SampleBackup.Key : null;
        var sample = await CreateAsync(_store, isEncrypted);
        foreach (var (key, original) in _store.Copy().Objects)
        {
            // Byte 11 of the format file is its version.
            var positions = Enumerable
                .Range(0, original.Length)
                .Where(at => at % step == 0 || at == 11 || at == original.Length - 1);
            foreach (
                var damaged in positions
                    .SelectMany(at => new byte[]?[] { Flip(original, at), original[..at] })
                    .Append(null)
            )
            {
                Replace(key, damaged);
                await AssertOnlyMissingAsync(sample.DependingOn(key, original, damaged), key);
            }

            Replace(key, original);
        }
    }

    private async Task AssertOnlyMissingAsync(IReadOnlyList<MissingRange> expected, string damage)
    {
        var (records, missing) = await ReadAsync();
        Assert.True(
            expected.SequenceEqual(missing),
            $"{damage}: expected [{Describe(expected)}], found [{Describe(missing)}]"
        );
        foreach (var (topic, partition) in Partitions)
            Assert.Equal(Remaining(expected, topic, partition).Select(SampleRecord.At), records[(topic, partition)]);
        var repository = await BackupRepository.OpenAsync(_store, _key, None);
        Assert.Equal(expected, (await BackupVerifier.VerifyAsync(repository, download: true, null, None)).Missing);
    }

    private async Task<Restorable> ReadAsync(long? checkpoint = null)
    {
        var reader = await BackupReader.OpenAsync(await BackupRepository.OpenAsync(_store, _key, None), None);
        var settings = new RestoreSettings
        {
            Id = "undo",
            Point = new() { Checkpoint = checkpoint },
        };
        var plan = await RestorePlanner.PlanAsync(reader, settings, SampleBackup.Start, None);
        var missing = plan.Missing.ToList();
        var records = Partitions.ToDictionary(partition => partition, _ => new List<SampleRecord>());
        var blocks = PlannedBlock.ListAsync(reader, plan.Topics, None);
        await foreach (
            var (block, decoded) in PlannedBlock.ReadAsync(reader, blocks, loss => missing.Add(loss.Range), None)
        )
        {
            using (decoded)
                records[(block.Topic.Name, block.Partition)].AddRange(SampleRecord.ReadAll(decoded));
        }

        return new Restorable(records, MissingRange.Join(missing));
    }

    private byte[] LoseCheckpoint(long sequence)
    {
        var key = ObjectKeys.Checkpoint(sequence);
        var original = _store.Objects[key];
        Replace(key, Flip(original, 5));
        Replace(Copies.KeyOf(key), null);
        return original;
    }

    private void Replace(string key, byte[]? content)
    {
        if (content is null)
            _store.Objects.TryRemove(key, out _);
        else
            _store.Objects[key] = content;
    }

    private sealed record Restorable(
        Dictionary<(string Topic, int Partition), List<SampleRecord>> Records,
        IReadOnlyList<MissingRange> Missing
    );
}
