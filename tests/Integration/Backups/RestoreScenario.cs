using System.Security.Cryptography;
using Confluent.Kafka;
using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Format.Checkpoints;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Backup.Restore;
using GitOpsKafka.Backup.Storage;
using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Protocol.Users;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>
/// A backup that a test writes directly, and a shared broker to restore it to. The results are read with librdkafka,
/// which shares no code with the restore.
/// </summary>
internal sealed class RestoreScenario(SourceKafka kafka, SampleBackup backup, MemoryObjectStore memory)
{
    private readonly string _suffix = RandomNumberGenerator.GetHexString(6, lowercase: true);

    public SourceKafka Kafka => kafka;

    public SampleBackup Backup => backup;

    /// <summary>The store, unless the scenario was created with another one.</summary>
    public MemoryObjectStore Store => memory;

    public RestoreSettings Settings { get; set; } = new() { Id = "undo" };

    /// <summary>The name of a topic that no other scenario uses.</summary>
    public string Orders => Name("orders");

    /// <summary>The name of a group that no other scenario uses.</summary>
    public string Billing => Name("billing");

    public static async Task<RestoreScenario> CreateAsync(SourceKafka kafka, IObjectStore? store = null)
    {
        var memory = new MemoryObjectStore();
        return new RestoreScenario(kafka, await SampleBackup.CreateAsync(store ?? memory), memory);
    }

    /// <summary>Returns the records as they are expected in a topic that starts at offset 0.</summary>
    public static List<SampleRecord> Renumber(IEnumerable<SampleRecord> records, long first = 0) =>
        [.. records.Select((record, index) => record with { Offset = first + index, IsLogAppendTime = false })];

    public static List<SampleRecord> Sequence(int count) =>
        [.. Enumerable.Range(0, count).Select(i => SampleRecord.At(i))];

    public string Name(string prefix) => $"{prefix}-{_suffix}";

    /// <summary>Adds a topic to the backup. By default, it keeps its records forever.</summary>
    /// <param name="config">Entries of the form <c>KEY=VALUE</c>.</param>
    public void AddTopic(string name, int partitions = 1, params string[] config)
    {
        var values = config.Select(entry => entry.Split('=')).ToDictionary(parts => parts[0], parts => parts[1]);
        values.TryAdd("retention.ms", "-1");
        backup.CreateTopic(name, partitions);
        backup.Topics[name] = backup.Topics[name] with { Configuration = values, ReplicationFactor = 1 };
    }

    /// <summary>Backs up <see cref="Orders"/> with one pack for each ten records, and a group at offset 5.</summary>
    public async Task BackUpOrdersAsync(int records, int partitions = 1)
    {
        AddTopic(Orders, partitions);
        for (var added = 0; added < records; added += 10)
        {
            for (var partition = 0; partition < partitions; partition++)
                backup.Produce(Orders, 10, partition);
            await CommitAsync(new GroupState(Billing, [new(Orders, 0, 5)]));
        }
    }

    public Task<Checkpoint> CommitAsync(params GroupState[] groups) =>
        backup.CommitAsync(checkpoint => checkpoint with { Groups = groups });

    public RestoreRunner CreateRunner(TimeSpan rejoinDelay = default, bool isPod = false) =>
        new(_ => Task.FromResult(backup.Repository), kafka.Client, Settings, TimeProvider.System, NullLogger.Instance)
        {
            RetryTimeout = isPod ? null : SourceKafka.Timeout,
            RejoinDelay = rejoinDelay,
        };

    public async Task<JobReport> RunAsync()
    {
        using var runner = CreateRunner();
        using var timeout = new CancellationTokenSource(2 * SourceKafka.Timeout);
        await runner.RunAsync(timeout.Token);
        return runner.Report;
    }

    /// <summary>Runs a restore that must complete.</summary>
    public async Task<RestoreReport> RestoreAsync()
    {
        var report = await RunAsync();
        Assert.Null(report.Fault);
        Assert.Equal(RestorePhase.Completed, report.Restore!.Phase);
        return report.Restore;
    }

    /// <summary>Runs a restore that must fail.</summary>
    public async Task<JobReport> FailAsync(string reason)
    {
        var report = await RunAsync();
        Assert.True(report.Fault?.Reason == reason, $"Expected {reason}, but the fault is {report.Fault}");
        Assert.Equal(RestorePhase.Failed, report.Restore!.Phase);
        return report;
    }

    /// <summary>Runs an action once, when the topics are prepared and before the restore downloads a pack.</summary>
    /// <param name="checkpoint">The checkpoint of the pack.</param>
    public void BeforeDownload(long checkpoint, Func<Task> action)
    {
        var isPending = true;
        var reads = 0;
        Store.Before = async (verb, key) =>
        {
            // The pass that writes reads the index of the pack, and then its blocks.
            var isWriting = Store.Keys(ObjectKeys.Restore(Settings.Id, "progress/")).Length > 0;
            if (isWriting && verb == "read" && key.StartsWith(ObjectKeys.PacksOf(checkpoint), StringComparison.Ordinal))
            {
                if (Interlocked.Increment(ref reads) == 2 && Interlocked.Exchange(ref isPending, false))
                    await action();
            }
        };
    }

    public Task WaitForRecordsAsync(string topic, long count) =>
        Eventually.TrueAsync(
            async () => await kafka.GetOffsetAsync(topic, OffsetKind.HighWatermark) >= count,
            $"{count} records in {topic}"
        );

    public List<SampleRecord> Read(string topic, int partition = 0)
    {
        using var consumer = CreateConsumer("reader");
        consumer.Assign(new TopicPartitionOffset(topic, partition, Offset.Beginning));
        var records = new List<SampleRecord>();
        while (
            (consumer.Consume(SourceKafka.Timeout) ?? throw new TimeoutException()) is { IsPartitionEOF: false } result
        )
            records.Add(ToSample(result));
        return records;
    }

    /// <summary>Returns the record that a consumer of the group would read next, or null at the end.</summary>
    public SampleRecord? ReadNext(string group, string topic, int partition = 0)
    {
        using var consumer = CreateConsumer(group);
        consumer.Assign(new TopicPartitionOffset(topic, partition, Offset.Stored));
        var result = consumer.Consume(SourceKafka.Timeout) ?? throw new TimeoutException();
        return result.IsPartitionEOF ? null : ToSample(result);
    }

    public IConsumer<byte[]?, byte[]?> CreateConsumer(string group, GroupProtocol? protocol = null) =>
        kafka.CreateConsumer(
            new ConsumerConfig
            {
                GroupId = group,
                GroupProtocol = protocol,
                EnableAutoCommit = false,
                EnablePartitionEof = true,
                AutoOffsetReset = AutoOffsetReset.Error,
                CheckCrcs = true,
                FetchWaitMaxMs = 10,
            }
        );

    public async Task<List<CommittedOffset>> ReadOffsetsAsync(string group) =>
        (await kafka.Client.ReadGroupOffsetsAsync([group], default))[group].GetOrThrow();

    /// <summary>Waits until a topic has exactly this configuration.</summary>
    /// <param name="config">Entries of the form <c>KEY=VALUE</c>.</param>
    public Task AssertConfigAsync(string topic, params string[] config) =>
        Eventually.TrueAsync(
            async () => (await ReadConfigAsync(topic)).ToHashSet().SetEquals(config),
            $"topic {topic} to have only {string.Join(", ", config)}",
            TimeSpan.FromSeconds(20)
        );

    public async Task<List<string>> ReadConfigAsync(string topic)
    {
        var configs = await kafka.Client.DescribeConfigsAsync([topic], default);
        return [.. configs[topic].Overrides.Select(setting => $"{setting.Key}={setting.Value}")];
    }

    public async Task<List<LiveAcl>> ReadAclsAsync(string resource) =>
        (await kafka.Client.DescribeAclsAsync(default))!.FindAll(acl => acl.ResourceName == resource);

    private static SampleRecord ToSample(ConsumeResult<byte[]?, byte[]?> result)
    {
        var headers = new StringBuilder();
        foreach (var header in result.Message.Headers)
        {
            headers.Append(SampleRecord.Hex(header.Key));
            headers.Append(header.GetValueBytes() is { } value ? $"={Convert.ToHexString(value)};" : ";");
        }

        return new SampleRecord(
            result.Offset,
            result.Message.Timestamp.UnixTimestampMs,
            result.Message.Key is { } key ? Convert.ToHexString(key) : null,
            result.Message.Value is { } bytes ? Convert.ToHexString(bytes) : null,
            headers.ToString(),
            result.Message.Timestamp.Type == TimestampType.LogAppendTime
        );
    }
}
