using System.Diagnostics;
using Confluent.Kafka;
using GitOpsKafka.Backup;
using GitOpsKafka.Backup.Capture;
using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Format.Checkpoints;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Backup.Retention;
using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.Clients.Kafka.Records;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Canary;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>
/// Runs single rounds of a backup against a real broker. Most tests are bugs that other tools have had.
/// </summary>
[Collection(SharedCaptureBrokers.Collection)]
public sealed class CaptureTests(SharedCaptureBrokers brokers) : IDisposable
{
    private readonly BackupFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [SkippableTheory]
    [MemberData(nameof(TestedVersions.All), MemberType = typeof(TestedVersions))]
    public async Task Aborted_records_markers_and_open_transactions_are_not_copied(string version)
    {
        var kafka = (await brokers.GetAsync(version)).Kafka;
        await kafka.CreateTopicAsync("txn.orders");
        using var backup = Start(kafka, "txn.");
        using var producer = kafka.CreateTransactionalProducer("txn");
        await WriteAsync(producer.CommitTransaction, "first", "second");
        await WriteAsync(producer.AbortTransaction, "aborted");
        await WriteAsync(_ => { }, "open");
        await kafka.ProduceAsync("txn.orders", 0, "behind the open transaction");

        await backup.RunRoundAsync();
        var blocked = await backup.RunRoundAsync("before-deletion");
        Assert.Empty(blocked.CompletedRequests);
        Assert.Equal(["first", "second"], await _folder.ReadValuesAsync(blocked, "txn.orders"));
        Assert.Equal((true, 5L), (blocked.IsComplete, blocked.Topics[0].Partitions[0].NextOffset));
        Assert.Equal(BackupReasons.TransactionOpen, Assert.Single(backup.Report.Warnings).Reason);
        Assert.Equal(2, backup.Report.LagRecords);

        producer.CommitTransaction(SourceKafka.Timeout);
        await Eventually.TrueAsync(
            async () => await kafka.GetOffsetAsync("txn.orders", OffsetKind.LastStable) == 8,
            "the commit marker"
        );

        // A transaction that began after the request does not delay it.
        await WriteAsync(_ => { }, "later");
        var committed = await backup.RunRoundAsync("before-deletion");
        Assert.Equal("before-deletion", Assert.Single(committed.CompletedRequests));
        Assert.Equal(kafka.Consume("txn.orders"), await _folder.ReadAsync(committed, "txn.orders"));

        producer.AbortTransaction(SourceKafka.Timeout);
        await Eventually.TrueAsync(
            async () => await kafka.GetOffsetAsync("txn.orders", OffsetKind.LastStable) == 10,
            "the abort marker"
        );
        await backup.RunRoundAsync();
        Assert.Equal((0L, 0), (backup.Report.LagRecords, backup.Report.Warnings.Count));

        async Task WriteAsync(Action<TimeSpan> end, params string[] values)
        {
            producer.BeginTransaction();
            await SourceKafka.ProduceAsync(producer, "txn.orders", 0, values);
            end(SourceKafka.Timeout);
        }
    }

    [SkippableTheory]
    [InlineData(ObjectKeys.Packs)]
    [InlineData(ObjectKeys.Checkpoints)]
    public async Task Failed_write_leaves_no_checkpoint_ahead_of_the_data_and_no_duplicate(string failing)
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        var topic = (await kafka.CreateTopicAsync($"full.{failing.TrimEnd('/')}")).Name;
        using var backup = Start(kafka, topic);
        await kafka.ProduceAsync(topic, 0, "a");
        await backup.RunRoundAsync();
        await kafka.ProduceAsync(topic, 0, "b");

        backup.BeforeCreate = key =>
            key.StartsWith(failing, StringComparison.Ordinal)
                ? throw new BackupException(BackupReasons.StorageFull, "The store is full.")
                : Task.CompletedTask;
        await Assert.ThrowsAsync<BackupException>(() => backup.RunRoundAsync());
        Assert.Equal(1, (await _folder.ReadCheckpointAsync()).Sequence);
        Assert.Equal(1, await CountPacksAsync());

        backup.BeforeCreate = _ => Task.CompletedTask;
        Assert.Equal(["a", "b"], await _folder.ReadValuesAsync(await backup.RunRoundAsync(), topic));
    }

    [SkippableFact]
    public async Task Round_that_fills_the_store_deletes_the_packs_that_it_stored()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync("half.expiring");
        await kafka.CreateTopicAsync("half.permanent", 1, "retention.ms=-1");
        await kafka.ProduceAsync("half.expiring", 0, "a");
        await kafka.ProduceAsync("half.permanent", 0, "b");
        using var backup = Start(kafka, "half.");
        backup.BeforeCreate = async _ =>
        {
            if (await CountPacksAsync() == 1)
                throw new BackupException(BackupReasons.StorageFull, "The store is full.");
        };

        await Assert.ThrowsAsync<BackupException>(() => backup.RunRoundAsync());

        Assert.Equal(0, await CountPacksAsync());
    }

    [SkippableFact]
    public async Task Packs_of_a_checkpoint_that_may_still_arrive_are_deleted_only_by_age()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync("late.orders");
        await kafka.ProduceAsync("late.orders", 0, "a");
        using var backup = Start(kafka, "late.");
        await backup.RunRoundAsync();
        await kafka.ProduceAsync("late.orders", 0, "b");
        backup.BeforeCreate = key =>
            key == ObjectKeys.Checkpoint(2)
                ? throw new BackupException(BackupReasons.StorageUnavailable, "The store did not respond.")
                : Task.CompletedTask;
        await Assert.ThrowsAsync<BackupException>(() => backup.RunRoundAsync());
        var repository = await BackupRepository.OpenAsync(_folder.Store, key: null, default);
        var now = TimeProvider.System.GetUtcNow();

        await AbandonedPacks.SweepAsync(repository, sequence: 2, now, default);
        await AbandonedPacks.SweepAsync(repository, sequence: 1, now.AddHours(2), default);
        Assert.Equal(2, await CountPacksAsync());

        await AbandonedPacks.SweepAsync(repository, sequence: 2, now.AddHours(2), default);
        Assert.Equal(1, await CountPacksAsync());
    }

    [SkippableFact]
    public async Task Read_survives_any_number_of_failures_if_it_advances_between_them()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        var topic = await kafka.CreateTopicAsync("moving.orders");
        await ProduceBatchesAsync(kafka, topic.Name, kilobytes: 60);
        var read = new PartitionRead(topic.Partitions[0], from: 0, end: 60);
        using var fetcher = new PartitionFetcher(kafka.Client, TimeProvider.System);
        fetcher.Limiter = new ByteRateLimiter(64_000, TimeProvider.System);
        var (fetches, records) = (0, 0);

        await fetcher.ReadAsync([read], CountAndUseAnotherEpoch, default);

        Assert.Equal(60, records);
        Assert.InRange(fetches, 4, 60);

        ValueTask CountAndUseAnotherEpoch(PartitionRead current, RecordCursor cursor)
        {
            fetches++;
            while (cursor.MoveNext())
                records++;
            current.Partition = current.Partition with { LeaderEpoch = current.Partition.LeaderEpoch + 1 };
            return ValueTask.CompletedTask;
        }
    }

    [SkippableFact]
    public async Task Retention_runs_while_the_store_is_too_full_for_a_checkpoint()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        var period = TimeSpan.FromMilliseconds(200);
        var settings = SteppedBackup.Selecting("nothing.") with { Interval = period, Retention = period };
        using var backup = new SteppedBackup(kafka, _folder, settings);
        await backup.RunRoundAsync();
        await backup.RunRoundAsync();
        backup.BeforeCreate = key =>
            key == ObjectKeys.Checkpoint(3)
                ? throw new BackupException(BackupReasons.StorageFull, "The store is full.")
                : Task.CompletedTask;
        using var stop = new CancellationTokenSource();
        var loop = backup.CreateLoop();
        loop.Guard.Receive(new SyncRequest { CreatedAt = DateTimeOffset.UnixEpoch });

        var running = Loops.RunAsync(stop.Token, loop.RunRoundsAsync, loop.RunRetentionAsync);
        await Eventually.TrueAsync(() => Task.FromResult(backup.Report.First?.Sequence == 2), "the expiry");
        await stop.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
        Assert.Null(await _folder.Store.GetAsync(ObjectKeys.Checkpoint(1), default));
    }

    [SkippableFact]
    public async Task Compacted_topic_is_copied_anew_if_it_may_lack_tombstones()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync(
            "compacted.users",
            1,
            "cleanup.policy=compact",
            "delete.retention.ms=1",
            "segment.ms=1",
            "min.cleanable.dirty.ratio=0"
        );
        using var backup = Start(kafka, "compacted.");
        using var producer = kafka.CreateProducer();
        await SourceKafka.ProduceAsync(producer, "compacted.users", 0, "anna:1");
        var before = await backup.RunRoundAsync();

        // The tombstone is the tail of its batch. Each further record rolls a segment, which the cleaner needs.
        await SourceKafka.ProduceAsync(producer, "compacted.users", 0, "bert:1", "anna:");
        await Eventually.TrueAsync(
            async () =>
            {
                await SourceKafka.ProduceAsync(producer, "compacted.users", 0, "clock:1");
                return kafka.Consume("compacted.users").TrueForAll(record => record.Offset is not (0 or 2));
            },
            "the removal of the tombstone"
        );

        Assert.False((await backup.RunRoundAsync()).IsComplete);
        var after = await backup.RunRoundAsync();
        Assert.True(after.IsComplete);
        var values = await _folder.ReadValuesAsync(after, "compacted.users");
        Assert.Equal(["bert:1", "clock:1"], values.Distinct());
        Assert.Equal(["anna:1"], await _folder.ReadValuesAsync(before, "compacted.users"));
    }

    [SkippableFact]
    public async Task Compacted_topic_gets_a_new_base_after_the_retention_period()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync("base.users", 1, "cleanup.policy=compact");
        await kafka.ProduceAsync("base.users", 0, "anna:1");
        var settings = SteppedBackup.Selecting("base.") with { Retention = TimeSpan.FromTicks(1) };
        using var backup = new SteppedBackup(kafka, _folder, settings);
        await backup.RunRoundAsync();
        await kafka.ProduceAsync("base.users", 0, "bert:1");

        var checkpoint = await backup.RunRoundAsync();

        Assert.Equal((true, 2L), (checkpoint.IsComplete, checkpoint.Topics[0].Partitions[0].Generation));
        Assert.Equal(["anna:1", "bert:1"], await _folder.ReadValuesAsync(checkpoint, "base.users"));
    }

    [SkippableFact]
    public async Task Retention_that_overtakes_the_backup_is_a_gap_and_copying_continues()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync("gap.clicks");
        using var backup = Start(kafka, "gap.");
        await kafka.ProduceAsync("gap.clicks", 0, "a");
        await backup.RunRoundAsync();
        await kafka.ProduceAsync("gap.clicks", 0, "lost", "lost", "d");
        await kafka.Admin.DeleteRecordsAsync([new TopicPartitionOffset("gap.clicks", 0, 3)]);

        var checkpoint = await backup.RunRoundAsync();
        await backup.RunRoundAsync();

        Assert.Equal([(0L, "a"), (3L, "d")], await _folder.ReadAsync(checkpoint, "gap.clicks"));
        Assert.Equal([new BackupGap("gap.clicks", 0, 1, 3, checkpoint.Time)], backup.Report.Gaps);
    }

    [SkippableFact]
    public async Task Every_checkpoint_has_new_idle_and_empty_topics_and_the_offsets_of_idle_groups()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync("all.idle", 2, "retention.ms=86400000");
        await kafka.ProduceAsync("all.idle", 1, "a", "b");
        await kafka.CommitAsync("all.billing", "all.idle", 1, 1);
        await kafka.CommitAsync("unselected", "all.idle", 1, 2);
        using var backup = Start(kafka, "all.");
        await backup.RunRoundAsync();
        await kafka.CreateTopicAsync("all.new", 3);
        await kafka.ProduceAsync("all.new", 2, "c");

        await backup.RunRoundAsync();
        var checkpoint = await backup.RunRoundAsync();

        Assert.Empty(checkpoint.Packs);
        Assert.Equal([("all.idle", 2), ("all.new", 3)], checkpoint.Topics.Select(t => (t.Name, t.Partitions.Count)));
        Assert.Equal("86400000", checkpoint.Topics[0].Configuration["retention.ms"]);
        Assert.Equal(["a", "b"], await _folder.ReadValuesAsync(checkpoint, "all.idle", 1));
        Assert.Equal(["c"], await _folder.ReadValuesAsync(checkpoint, "all.new", 2));
        var group = Assert.Single(checkpoint.Groups);
        Assert.Equal(("all.billing", new GroupOffset("all.idle", 1, 1)), (group.Name, Assert.Single(group.Offsets)));
    }

    [SkippableFact]
    public async Task Schema_topics_are_always_selected_and_internal_and_drill_topics_never()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync("_schemas");
        await kafka.CreateTopicAsync($"{DrillSettings.TopicPrefix}orders");
        await kafka.CreateTopicAsync(CanaryTopic.Name);
        await kafka.CommitAsync("creates-the-offsets-topic", "_schemas", 0, 0);
        var settings = SteppedBackup.Selecting("") with
        {
            Topics = new NameSelection { Include = ["_*", "gitopskafka*"], Exclude = ["_schemas"] },
            SchemaTopics = ["_schemas", "_not_created_yet"],
        };
        using var backup = new SteppedBackup(kafka, _folder, settings);

        var topic = Assert.Single((await backup.RunRoundAsync()).Topics);

        Assert.Equal(("_schemas", true), (topic.Name, topic.IsSchemaTopic));
    }

    [SkippableFact]
    public async Task Recreated_topic_is_another_history_and_the_old_one_stays_readable()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync("again.orders");
        await kafka.ProduceAsync("again.orders", 0, "old");
        using var backup = Start(kafka, "again.");
        var old = await backup.RunRoundAsync();
        await kafka.DeleteTopicAsync("again.orders");
        await kafka.CreateTopicAsync("again.orders");
        await kafka.ProduceAsync("again.orders", 0, "new", "newer");

        var current = await backup.RunRoundAsync();

        Assert.Equal(["new", "newer"], await _folder.ReadValuesAsync(current, "again.orders"));
        Assert.Equal(["old"], await _folder.ReadValuesAsync(old, "again.orders"));
    }

    [SkippableFact]
    public async Task Topic_that_is_deleted_during_a_round_does_not_stop_the_others()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync("drop.kept");
        await kafka.CreateTopicAsync("drop.deleted");
        using var backup = new SteppedBackup(
            kafka,
            _folder,
            SteppedBackup.Selecting("drop.") with
            {
                MaxBytesPerSecond = 50_000,
            }
        );
        await kafka.ProduceAsync("drop.kept", 0, "a");
        await ProduceBatchesAsync(kafka, "drop.deleted", kilobytes: 3000);

        // The rate limit would keep this round running for a minute.
        var round = backup.RunRoundAsync();
        await Eventually.TrueAsync(() => Task.FromResult(backup.Report is { LagRecords: > 0 }), "the cut");
        await kafka.DeleteTopicAsync("drop.deleted");

        Assert.False((await round).IsComplete);
        var next = await backup.RunRoundAsync();
        Assert.Equal((true, "drop.kept"), (next.IsComplete, Assert.Single(next.Topics).Name));
        Assert.Equal(["a"], await _folder.ReadValuesAsync(next, "drop.kept"));
    }

    [SkippableFact]
    public async Task Backlog_advances_at_the_rate_limit_through_checkpoints_that_are_no_recovery_points()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync("slow.orders");
        await ProduceBatchesAsync(kafka, "slow.orders", kilobytes: 600);
        var settings = SteppedBackup.Selecting("slow.") with { MaxBytesPerSecond = 400_000 };
        using var backup = new SteppedBackup(kafka, _folder, settings, TimeSpan.FromMilliseconds(400));
        var watch = Stopwatch.StartNew();

        var checkpoint = await backup.RunRoundAsync("before-deletion");
        Assert.False(checkpoint.IsComplete);
        Assert.Equal((0, 0), (backup.Report.Recent.Count, backup.Report.CompletedRequests.Count));
        while (!checkpoint.IsComplete && watch.Elapsed < SourceKafka.Timeout)
            checkpoint = await backup.RunRoundAsync("before-deletion");

        Assert.True(watch.Elapsed > TimeSpan.FromSeconds(1.4), $"600 KB took only {watch.Elapsed}");
        Assert.Equal([checkpoint.ToSummary()], backup.Report.Recent);
        Assert.Equal(["before-deletion"], backup.Report.CompletedRequests);
        Assert.Equal(kafka.Consume("slow.orders"), await _folder.ReadAsync(checkpoint, "slow.orders"));
    }

    [SkippableFact]
    public async Task Second_writer_is_fenced_and_adds_no_duplicate()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync("twice.orders");
        await kafka.ProduceAsync("twice.orders", 0, "a");
        using var first = Start(kafka, "twice.");
        using var second = Start(kafka, "twice.");
        first.BeforeCreate = key => key == ObjectKeys.Checkpoint(1) ? second.RunRoundAsync() : Task.CompletedTask;

        var failure = await Assert.ThrowsAsync<BackupException>(() => first.RunRoundAsync());

        Assert.Equal(BackupReasons.StorageNotOwned, failure.Reason);
        Assert.Equal(["a"], await _folder.ReadValuesAsync(await second.RunRoundAsync(), "twice.orders"));
    }

    [SkippableFact]
    public async Task Recreated_cluster_continues_the_backup_only_with_the_same_topics()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync("returned.orders");
        await kafka.ProduceAsync("returned.orders", 0, "a");
        var settings = SteppedBackup.Selecting("returned.") with { Owner = "streaming/orders/first" };
        using (var first = new SteppedBackup(kafka, _folder, settings))
            await first.RunRoundAsync();
        var later = new FakeTimeProvider(TimeProvider.System.GetUtcNow().AddHours(1));

        await AssertNotOwnedAsync("streaming/orders/second", TimeProvider.System);
        await AssertNotOwnedAsync("streaming/payments/second", later);
        await OpenAsync("streaming/orders/second", later);

        await kafka.ProduceAsync("returned.orders", 0, "b");
        using var second = new SteppedBackup(kafka, _folder, settings with { Owner = "streaming/orders/second" });
        var checkpoint = await second.RunRoundAsync();
        Assert.Equal(2, checkpoint.Sequence);
        Assert.Equal(["a", "b"], await _folder.ReadValuesAsync(checkpoint, "returned.orders"));

        await kafka.DeleteTopicAsync("returned.orders");
        await kafka.CreateTopicAsync("returned.orders");
        await AssertNotOwnedAsync("streaming/orders/empty", later);

        Task OpenAsync(string owner, TimeProvider time) =>
            new BackupTakeover(settings with { Owner = owner }, kafka.Client, time).OpenOrCreateAsync(
                _folder.Store,
                key: null,
                default
            );

        async Task AssertNotOwnedAsync(string owner, TimeProvider time)
        {
            var failure = await Assert.ThrowsAsync<BackupException>(() => OpenAsync(owner, time));
            Assert.Equal(BackupReasons.StorageNotOwned, failure.Reason);
        }
    }

    private async Task<int> CountPacksAsync() => await _folder.Store.ListAsync(ObjectKeys.Packs, default).CountAsync();

    private SteppedBackup Start(SourceKafka kafka, string prefix) =>
        new(kafka, _folder, SteppedBackup.Selecting(prefix));

    /// <summary>Produces records of 1 KB in small batches, so that a fetch can end between them.</summary>
    private static async Task ProduceBatchesAsync(SourceKafka kafka, string topic, int kilobytes)
    {
        using var producer = kafka.CreateProducer(
            new ProducerConfig { EnableIdempotence = true, BatchNumMessages = 10 }
        );
        var values = Enumerable.Range(0, kilobytes).Select(index => $"{index}".PadRight(1000, 'x'));
        await SourceKafka.ProduceAsync(producer, topic, 0, values);
    }
}
