using Confluent.Kafka;
using GitOpsKafka.Tests.Support.Backups;

namespace GitOpsKafka.Tests.Integration.Backups.Histories;

/// <summary>
/// One random sequence of writes, changes and faults, with its own topics and backup. Rounds run beside the steps, so
/// the seed determines the steps but not their timing. Not thread-safe.
/// </summary>
internal sealed class BackupHistory : IAsyncDisposable
{
    /// <summary>A round may wait for a transaction that only a later step ends.</summary>
    private static readonly TimeSpan MaxWaitInTransaction = TimeSpan.FromSeconds(3);

    private readonly HistoryServers _servers;
    private readonly BrokerOutage _outage;
    private readonly HistoryLog _log;
    private readonly SourceKafka _kafka;
    private readonly ModelAdmin _admin;
    private readonly BackupFolder _folder;
    private readonly IHistoryBackup _backup;
    private readonly List<ModelProcessor> _processors = [];
    private ModelProducer _producer;
    private int _codecs;
    private Task _round = Task.CompletedTask;

    public BackupHistory(HistoryServers servers, BrokerOutage outage, HistoryLog log)
    {
        _servers = servers;
        _outage = outage;
        _log = log;
        _kafka = new SourceKafka(servers.Source.BootstrapServers);
        _admin = new ModelAdmin(_kafka, [.. Enumerable.Range(log.Seed, 3).Select(node => (node % 3) + 1)], outage, log);
        _producer = new ModelProducer(_kafka, NextCodec(), log);
        _folder = new BackupFolder(SeaweedLocations.Of(servers.Store, $"history-{log.Seed}"));
        var settings = SteppedBackup.Selecting(Name("")) with { Interval = TimeSpan.FromHours(1) };
        var job = BackupProcess.CreateJob(servers.Source.BootstrapServers, _folder.Location) with { Backup = settings };
        _backup = UsesProcess(log.Seed)
            ? new ProcessHistoryBackup(job, _folder, log)
            : new InProcessHistoryBackup(_kafka, _folder, settings, log);
    }

    /// <summary>Tiered. Its name sorts first, so a slow read of it takes the whole size limit of a fetch.</summary>
    private ModelPartition Archive => Find("archive");

    /// <summary>Compacted.</summary>
    private ModelPartition Balances => Find("balances");

    /// <summary>Deleted and created again.</summary>
    private ModelPartition Clicks => Find("clicks");

    /// <summary>The output of both processors, and the input of the second.</summary>
    private ModelPartition Invoices => Find("invoices");

    /// <summary>The input of the first processor.</summary>
    private ModelPartition Orders => Find("orders");

    private static bool UsesProcess(int seed) => seed % 25 == 1;

    public async Task RunAsync()
    {
        var random = new Random(_log.Seed);
        await SetUpAsync(random);
        Func<Random, Task>[] common = [WriteAsync, TransactAsync];
        Func<Random, Task>[] rare =
        [
            CommitBehindOpenTransactionAsync,
            CompactAsync,
            DeleteRecordsAsync,
            AddPartitionAsync,
            RecreateTopicAsync,
            ReadSlowlyAsync,
            KillBackupAsync,
            StartRoundAsync,
        ];
        Func<Random, Task>[] steps = [.. rare, .. random.GetItems(rare, 1), .. random.GetItems(common, 16)];
        random.Shuffle(steps);
        var hasRoundInFailover = false;
        foreach (var step in steps.Concat([MoveLeadersAsync, .. random.GetItems(common, 3), FinishAsync]))
        {
            // With a generator for each step, a retry does not change the later choices.
            await step(new Random(random.Next()));
            _outage.CountStep();
            if (_outage.IsFailingOver && _round.IsCompletedSuccessfully && !hasRoundInFailover)
            {
                hasRoundInFailover = true;
                _round = _backup.RunRoundAsync();
            }
        }

        async Task MoveLeadersAsync(Random choices)
        {
            await _outage.WaitForEndAsync();
            await StartRoundAsync(choices);
            await _admin.ElectPreferredLeadersAsync();
        }
    }

    /// <summary>Compares a restore of each complete checkpoint with the model, and deletes the topics.</summary>
    public async Task CheckAsync()
    {
        using var target = new SourceKafka((await _servers.Target).BootstrapServers);
        var groups = _processors.ToDictionary(processor => processor.Group, processor => processor.Input.Id);
        foreach (var restored in await new CheckpointRestores(target, _folder.Store, groups).RestoreAllAsync())
            new ModelComparison(restored, _log).Compare(_admin.Topics, _processors);
        await _admin.DeleteAllTopicsAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await _backup.DisposeAsync();
        IDisposable[] clients = [.. _processors, _producer, _admin, _kafka, _folder];
        await Task.WhenAll(clients.Select(client => ClientCalls.BlockAsync(client.Dispose)))
            .WaitAsync(ClientCalls.Timeout);
    }

    private static int BatchSize(Random random) => random.Next(6) == 0 ? random.Next(100, 800) : random.Next(1, 10);

    private static Dictionary<string, string> RandomConfig(Random random) =>
        new() { ["message.timestamp.type"] = random.Next(3) == 0 ? "LogAppendTime" : "CreateTime" };

    private string Name(string suffix) => $"shop{_log.Seed}.{suffix}";

    private ModelPartition Find(string suffix) => _admin.LivePartitions.First(live => live.Topic.Name == Name(suffix));

    private CompressionType NextCodec() => Enum.GetValues<CompressionType>()[(_log.Seed + _codecs++) % 5];

    private async Task SetUpAsync(Random random)
    {
        await _admin.CreateTopicAsync(Name("archive"), new(TieredStorage.TopicSettings));
        await _admin.CreateTopicAsync(
            Name("balances"),
            new(RandomConfig(random))
            {
                ["cleanup.policy"] = "compact",
                ["min.cleanable.dirty.ratio"] = "0",
                ["segment.ms"] = "500",
            }
        );
        foreach (var name in new[] { "clicks", "invoices", "orders" })
            await _admin.CreateTopicAsync(Name(name), RandomConfig(random));
        _processors.Add(new ModelProcessor(_kafka, Name("billing"), Orders, NextCodec(), _log));
        _processors.Add(new ModelProcessor(_kafka, Name("reminders"), Invoices, NextCodec(), _log));
        await _producer.WriteAsync(Orders, 30, random);
    }

    private Task<List<ModelRecord>> WriteAsync(Random random)
    {
        var partitions = _admin.LivePartitions;
        return _producer.WriteAsync(partitions[random.Next(partitions.Count)], BatchSize(random), random);
    }

    private Task TransactAsync(Random random)
    {
        var processor = _processors[random.Next(_processors.Count)];
        return processor.IsOpen ? processor.EndAsync(commit: random.Next(3) > 0) : BeginAsync(processor, random);
    }

    private Task BeginAsync(ModelProcessor processor, Random random) =>
        _outage.GuardAsync(async () =>
        {
            await processor.ConnectAsync(_outage.HasFailedOver);
            await processor.BeginAsync(
                [Invoices, .. random.GetItems([Archive, Balances], random.Next(2))],
                BatchSize(random),
                random
            );
        });

    /// <summary>Runs a round while an offset is committed whose outputs are above the last stable offset.</summary>
    private async Task CommitBehindOpenTransactionAsync(Random random)
    {
        await SettleAsync(random);
        await _producer.WriteAsync(Orders, BatchSize(random), random);
        await BeginAsync(_processors[1], random);
        await BeginAsync(_processors[0], random);
        if (await _processors[0].EndAsync(commit: true) && _processors[1].IsOpen)
            _log.Count(HistoryEvent.CommitBehindOpenTransaction);
        await _admin.WaitForOffsetAsync(_processors[0]);
        await StartRoundAsync(random);
        await WaitForRoundAsync();
    }

    /// <summary>Has the log cleaner remove records that no round has copied.</summary>
    private async Task CompactAsync(Random random)
    {
        await SettleAsync(random);
        var records = await _producer.WriteAsync(Balances, 10 + BatchSize(random), random);
        var superseded = records.GroupBy(record => record.Key).First(key => key.Count() > 1).First();

        // The cleaner skips the active segment, and only a write after segment.ms closes that segment.
        await Task.Delay(700);
        await ClientCalls.RepeatAsync("compaction", async () =>
        {
            await _producer.WriteAsync(Balances, 1, random);
            await Task.Delay(300);
            return await _admin.IsRemovedAsync(Balances, superseded.Offset);
        });
        _log.Count(HistoryEvent.Compaction);
    }

    private async Task DeleteRecordsAsync(Random random)
    {
        var partition = random.GetItems([Clicks, Invoices, Orders], 1)[0];
        var isWithinBatch = random.Next(4) > 0;
        var records = await _producer.WriteAsync(partition, random.Next(2, 400), random);
        if (random.Next(2) == 0)
            await StartRoundAsync(random);
        var offset = isWithinBatch ? records[random.Next(1, records.Count)].Offset : records[^1].Offset + 1;
        await _admin.DeleteRecordsAsync(partition, offset);
        if (isWithinBatch)
            _log.Count(HistoryEvent.DeletionWithinBatch);
    }

    private async Task AddPartitionAsync(Random random)
    {
        var topic = random.GetItems([Balances, Clicks, Invoices, Orders], 1)[0].Topic;
        await _admin.AddPartitionAsync(topic);
        await WriteWithNewProducerAsync(topic, random);
    }

    private async Task RecreateTopicAsync(Random random)
    {
        await _producer.WriteAsync(Clicks, BatchSize(random), random);
        await WriteWithNewProducerAsync(await _admin.RecreateTopicAsync(Clicks.Topic, RandomConfig(random)), random);
    }

    /// <summary>The new producer has another codec, and no outdated metadata or sequence numbers.</summary>
    private Task WriteWithNewProducerAsync(ModelTopic topic, Random random)
    {
        var codec = NextCodec();
        return ClientCalls.RepeatAsync($"a write to {topic.Name}", async () =>
        {
            await ClientCalls.BlockAsync(_producer.Dispose);
            _producer = new ModelProducer(_kafka, codec, _log);
            await _producer.WriteAsync(topic.Partitions[^1], BatchSize(random), random);
            return true;
        });
    }

    /// <summary>Runs a round whose first fetches time out in the remote storage, and return nothing.</summary>
    private async Task ReadSlowlyAsync(Random random)
    {
        await SettleAsync(random);
        var records = await _producer.WriteAsync(Archive, BatchSize(random), random);
        await _producer.WriteAsync(Balances, BatchSize(random), random);
        await ClientCalls.RepeatAsync("a segment to leave the leader's disk", async () =>
        {
            var leader = _servers.Source.Nodes[await _admin.FindLeaderAsync(Archive) - 1];
            return TieredStorage.LocalLogStart(leader.DataFolder, Archive.Topic.Name, 0) > records[0].Offset;
        });
        var reads = random.Next(1, 5);
        _log.Write($"the next {reads} remote reads are slow");
        _servers.Tiered.StallReads(Archive.Topic.Name, reads);
        await StartRoundAsync(random);
        await _round;
        _log.Count(HistoryEvent.SlowEmptyFetch, reads - _servers.Tiered.CancelStalls(Archive.Topic.Name));
    }

    private async Task KillBackupAsync(Random random)
    {
        await WriteAsync(random);
        await EndRoundAsync(random);
        _round = _backup.KillDuringRoundAsync(random);
    }

    private async Task StartRoundAsync(Random random)
    {
        await EndRoundAsync(random);
        await _admin.ObserveStableOffsetsAsync();
        _log.Write("a round starts");
        _round = _backup.RunRoundAsync();
    }

    private async Task WaitForRoundAsync() => await Task.WhenAny(_round, Task.Delay(MaxWaitInTransaction));

    /// <summary>Waits for the running round, and ends the transactions only if they may be blocking it.</summary>
    private async Task EndRoundAsync(Random random)
    {
        var outcomes = new Random(random.Next());
        await WaitForRoundAsync();
        await (_round.IsCompleted ? _round : SettleAsync(outcomes));
    }

    /// <summary>Ends all transactions, and waits for the running round.</summary>
    private async Task SettleAsync(Random random)
    {
        foreach (var processor in _processors)
            await processor.EndAsync(commit: random.Next(3) > 0);
        await _round;
    }

    /// <summary>Runs rounds until a recovery point claims to have everything.</summary>
    private async Task FinishAsync(Random random)
    {
        await SettleAsync(random);
        await _admin.WaitUntilStableAsync();
        await Task.WhenAll(_processors.Select(_admin.WaitForOffsetAsync));
        var settledAt = TimeProvider.System.GetUtcNow();
        await ClientCalls.RepeatAsync("a recovery point with all partitions and the last group offsets", async () =>
        {
            await _backup.RunRoundAsync();
            var last = await _folder.ReadCheckpointAsync();
            var offsets = last.Groups.ToDictionary(group => group.Name, long? (group) => group.Offsets.Single().Offset);
            return last.IsComplete
                && last.Time > settledAt
                && !last.Topics.SelectMany(topic => topic.Partitions).Any(partition => partition.IsUnavailable)
                && _processors.TrueForAll(processor =>
                    offsets.GetValueOrDefault(processor.Group) == processor.Committed.LastOrDefault()?.NextOffset
                );
        });
    }
}
