using Confluent.Kafka;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>
/// Kills the backup and the restore at random, and stops the store for a minute while both run. librdkafka, which
/// shares no code with either, then compares the restored topics with the originals.
/// </summary>
public sealed class BackupKillTests(ITestOutputHelper output) : IAsyncLifetime
{
    private const string Group = "billing";

    private static readonly int Kills = Campaign.IsSoak ? 100 : 10;
    private static readonly TimeSpan Outage = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(5);
    private static readonly string[] Topics = [MixedLoad.PlainTopic, MixedLoad.TransactionalTopic];

    private static readonly string? SkipReason = TestDependencies.Current.KafkaSkipReason
        ?? TestDependencies.Current.SeaweedSkipReason;

    private readonly Random _random = new();
    private KafkaBroker _broker = null!;
    private SeaweedServer _store = null!;
    private SourceKafka _kafka = null!;

    public async Task InitializeAsync()
    {
        if (SkipReason is not null)
            return;
        var settings = new Dictionary<string, string>
        {
            ["offsets.topic.num.partitions"] = "1",
            ["transaction.state.log.num.partitions"] = "1",
        };
        _store = await SeaweedServer.StartAsync(TestDependencies.Current, default);
        _broker = await KafkaBroker.StartNewAsync(default, settings: settings);
        _kafka = new SourceKafka(_broker.BootstrapServers);
    }

    public async Task DisposeAsync()
    {
        if (SkipReason is not null)
            return;
        _kafka.Dispose();
        await _broker.DisposeAsync();
        await _store.DisposeAsync();
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Kills_and_a_store_outage_lose_and_duplicate_nothing()
    {
        Skip.If(SkipReason is not null, SkipReason);
        await using var backup = new BackupProcess();
        await using (await MixedLoad.StartAsync(_kafka))
        {
            await KillBackupAsync(backup);
        }

        var nextRecord = Read(MixedLoad.TransactionalTopic, 0, IsolationLevel.ReadCommitted)[^7];
        await _kafka.CommitAsync(Group, MixedLoad.TransactionalTopic, 0, nextRecord.Offset);
        await backup.CheckpointAsync(Timeout);
        var prefixes = await KillRestoresAsync();
        foreach (var prefix in prefixes)
            await AssertRestoredAsync(prefix, nextRecord.Text);

        await InterruptStoreAsync(backup);
        await AssertRestoredAsync("after-outage", nextRecord.Text);
    }

    private async Task KillBackupAsync(BackupProcess backup)
    {
        var job = CreateJob() with
        {
            Backup = new BackupSettings
            {
                Owner = "streaming/orders",
                Topics = new NameSelection { Include = Topics },
                Interval = TimeSpan.FromMilliseconds(100),
            },
        };
        for (var kill = 0; kill < Kills; kill++)
        {
            await backup.StartAsync(job);
            await backup.WaitForAsync(report => report.Backup is not null);
            await Task.Delay(_random.Next(1000));
            await backup.KillAsync();
        }

        await backup.StartAsync(job);
    }

    /// <summary>Runs restores until enough kills have interrupted an unfinished one.</summary>
    /// <returns>The prefix of each restore's topics.</returns>
    private async Task<List<string>> KillRestoresAsync()
    {
        await using var restore = new BackupProcess();
        var prefixes = new List<string>();
        var killedIn = new List<RestorePhase>();
        while (killedIn.Count < Kills)
        {
            prefixes.Add($"copy{prefixes.Count}");
            var job = CreateRestoreJob(prefixes[^1], SlowRate());
            await restore.StartAsync(job);
            while (killedIn.Count < Kills)
            {
                // The last fifth of the kills interrupts the steps that follow the writing.
                var earliest = killedIn.Count < Kills * 4 / 5 ? RestorePhase.Restoring : RestorePhase.Verifying;
                var phase = await WaitRandomlyAsync(restore, earliest);
                if (phase >= RestorePhase.Completed)
                    break;
                await restore.KillAsync();
                killedIn.Add(phase);
                await restore.StartAsync(job);
            }

            await WaitForCompletionAsync(restore);
        }

        var phases = killedIn.CountBy(phase => phase).Select(phase => $"{phase.Value} in {phase.Key}");
        output.WriteLine(
            $"{Kills} kills of the backup; kills of {prefixes.Count} restores: {string.Join(", ", phases)}"
        );
        return prefixes;
    }

    private async Task<RestorePhase> WaitRandomlyAsync(BackupProcess restore, RestorePhase earliest)
    {
        await restore.WaitForAsync(report => report.Restore?.Phase >= earliest, timeout: Timeout);
        await Task.Delay(_random.Next(1000));
        return (await restore.SyncAsync()).Restore!.Phase;
    }

    /// <summary>Kills the store during a restore, and writes records that the backup must copy afterward.</summary>
    private async Task InterruptStoreAsync(BackupProcess backup)
    {
        await using var restore = new BackupProcess();
        var expected = ReadOriginals();
        await restore.StartAsync(CreateRestoreJob("during-outage", SlowRate()));
        await restore.WaitForAsync(report => report.Restore?.Phase > RestorePhase.Pending);

        await _store.StopAsync();
        var outage = Task.Delay(Outage);
        await _kafka.ProduceAsync(MixedLoad.PlainTopic, 0, "written-during-the-outage");
        var fault = (await backup.WaitForAsync(report => report.Fault is not null)).Fault!;
        await outage;
        Assert.Equal(BackupReasons.StorageUnavailable, fault.Reason);
        Assert.True((await restore.SyncAsync()).Restore!.Phase < RestorePhase.Completed);
        await _store.RestartAsync(default);

        await WaitForCompletionAsync(restore);
        Assert.Equal(expected, ReadCopies("during-outage"));
        await backup.CheckpointAsync(Timeout);
        await restore.StartAsync(CreateRestoreJob("after-outage", maxBytesPerSecond: null));
        await WaitForCompletionAsync(restore);
        Assert.DoesNotContain(_store.SecretAccessKey, backup.Log + restore.Log, StringComparison.Ordinal);
    }

    private static async Task WaitForCompletionAsync(BackupProcess restore)
    {
        var report = await restore.WaitForAsync(
            current => current.Restore?.Phase >= RestorePhase.Completed,
            timeout: Timeout
        );
        Assert.Null(report.Fault);
        Assert.Equal(RestorePhase.Completed, report.Restore!.Phase);
    }

    private async Task AssertRestoredAsync(string prefix, string nextRecord)
    {
        var originals = ReadOriginals();
        Assert.Equal(originals, ReadCopies(prefix));

        var partition = new TopicPartition($"{prefix}.{MixedLoad.TransactionalTopic}", 0);
        var committed = await _kafka.Admin.ListConsumerGroupOffsetsAsync([new(Group, [partition])]);
        var offset = committed.Single().Partitions.Single().Offset.Value;
        var restored = Read(partition.Topic, 0, IsolationLevel.ReadUncommitted);
        Assert.Equal(nextRecord, restored.Single(record => record.Offset == offset).Text);
        output.WriteLine($"{prefix}: {originals.Count} records, none lost or duplicated");
    }

    private List<string> ReadOriginals() => ReadAll("", IsolationLevel.ReadCommitted);

    /// <summary>Reads uncommitted records too, so that an abandoned attempt of the restore would be visible.</summary>
    private List<string> ReadCopies(string prefix) => ReadAll($"{prefix}.", IsolationLevel.ReadUncommitted);

    private List<string> ReadAll(string prefix, IsolationLevel isolation) =>
        [
            .. from topic in Topics
            from partition in Enumerable.Range(0, MixedLoad.Partitions)
            from record in Read(prefix + topic, partition, isolation)
            select $"{topic}/{partition} {record.Text}",
        ];

    private List<(long Offset, string Text)> Read(string topic, int partition, IsolationLevel isolation)
    {
        var config = new ConsumerConfig
        {
            BootstrapServers = _broker.BootstrapServers,
            GroupId = "reader",
            EnableAutoCommit = false,
            EnablePartitionEof = true,
            FetchWaitMaxMs = 10,
            IsolationLevel = isolation,
        };
        using var consumer = new ConsumerBuilder<string, string>(config).Build();
        consumer.Assign(new TopicPartitionOffset(topic, partition, Offset.Beginning));
        var records = new List<(long, string)>();
        while ((consumer.Consume(Timeout) ?? throw new TimeoutException()) is { IsPartitionEOF: false } result)
            records.Add((result.Offset, Describe(result.Message)));
        return records;
    }

    private static string Describe(Message<string, string> message)
    {
        var headers = message.Headers.Select(header => $"{header.Key}={header.GetValueBytes()?.Length}");
        return $"{message.Timestamp.UnixTimestampMs} {message.Key} {string.Join(',', headers)} {message.Value}";
    }

    /// <summary>Returns the rate limit at which a restore writes for about 5 seconds.</summary>
    private long SlowRate() => ReadOriginals().Sum(record => (long)record.Length) / 5;

    private BackupJob CreateRestoreJob(string prefix, long? maxBytesPerSecond) =>
        CreateJob() with
        {
            Restore = new RestoreSettings
            {
                Id = prefix,
                Rename = [new TopicRename { From = "*", To = $"{prefix}.*" }],
                MaxBytesPerSecond = maxBytesPerSecond,
            },
        };

    private BackupJob CreateJob() =>
        BackupProcess.CreateJob(_broker.BootstrapServers, SeaweedLocations.Of(_store, "orders"));
}
