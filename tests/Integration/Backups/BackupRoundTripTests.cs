using System.Security.Cryptography;
using Confluent.Kafka;
using Confluent.Kafka.Admin;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;
using ResourceType = Confluent.Kafka.Admin.ResourceType;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>
/// Backs up topics under load to SeaweedFS with the program of a backup pod, restores them to a new cluster with the
/// CLI, and compares both clusters with kcat.
/// </summary>
[Collection(SharedCaptureBrokers.Collection)]
public sealed class BackupRoundTripTests(SharedCaptureBrokers brokers) : IDisposable
{
    private const int Partitions = 2;
    private const string Plain = "trip.plain";
    private const string Transactional = "trip.transactional";

    /// <summary>Kafka compacts this topic before the backup starts, so both clusters have the same records.</summary>
    private const string Compacted = "trip.compacted";

    /// <summary>Kafka compacts this topic during the backup, which therefore has additional records.</summary>
    private const string Compacting = "trip.compacting";

    private static readonly string[] FastCompaction =
    [
        "cleanup.policy=compact",
        "min.cleanable.dirty.ratio=0",
        "segment.ms=50",
    ];

    private readonly TempFolder _folder = new("round-trip");
    private readonly Random _random = new(30);
    private int _written;

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Independent_client_finds_the_same_records_and_positions_in_a_new_cluster()
    {
        var dependencies = TestDependencies.Current;
        var skipReason = dependencies.SeaweedSkipReason ?? dependencies.KcatSkipReason;
        Skip.If(skipReason is not null, skipReason);

        // SeaweedFS delays its first write for a while, which passes as the broker starts.
        await using var seaweed = await SeaweedServer.StartAsync(dependencies, default);
        var source = (await brokers.GetAsync()).Kafka;
        await using var newBroker = await KafkaBroker.StartNewAsync(default);
        using var target = new SourceKafka(newBroker.BootstrapServers);
        File.WriteAllText(_folder.File("key"), Convert.ToBase64String(RandomNumberGenerator.GetBytes(32)));

        await CreateTopicsAsync(source);
        var groups = await BackUpUnderLoadAsync(source, seaweed);
        var warnings = await RestoreAsync(seaweed, target);

        Assert.Contains("The cluster has no authorizer", warnings);
        for (var partition = 0; partition < Partitions; partition++)
        {
            foreach (var topic in new[] { Plain, Transactional, Compacted })
                Assert.Equal(await DumpAsync(source, topic, partition), await DumpAsync(target, topic, partition));
            var remaining = (await DumpAsync(source, Compacting, partition)).Split('\n');
            var restored = (await DumpAsync(target, Compacting, partition)).Split('\n');
            Assert.Equal(remaining, restored.Intersect(remaining));
            Assert.Equal(LatestByKey(remaining), LatestByKey(restored));
        }

        Assert.DoesNotContain("aborted", await DumpAsync(target, Transactional, 0));
        var before = await RestoreScenario.CreateAsync(source);
        var after = await RestoreScenario.CreateAsync(target);
        foreach (var group in groups)
        {
            foreach (var topic in new[] { Plain, Transactional, Compacted })
            {
                var expected = before.ReadNext(group, topic) is { } record ? record with { Offset = 0 } : null;
                Assert.Equal(expected, after.ReadNext(group, topic) is { } next ? next with { Offset = 0 } : null);
            }
        }

        await Task.WhenAll(new[] { Plain, Transactional, Compacted, Compacting }.Select(source.DeleteTopicAsync));
    }

    public void Dispose() => _folder.Dispose();

    private static Dictionary<string, string> LatestByKey(string[] lines) =>
        lines.GroupBy(line => line.Split(' ')[0]).ToDictionary(key => key.Key, key => key.Last());

    private async Task CreateTopicsAsync(SourceKafka source)
    {
        await source.CreateTopicAsync(Plain, Partitions);
        await source.CreateTopicAsync(Transactional, Partitions);
        await source.CreateTopicAsync(Compacted, Partitions, FastCompaction);
        await source.CreateTopicAsync(Compacting, Partitions, FastCompaction);
        using var producer = source.CreateProducer();
        await Eventually.TrueAsync(
            async () =>
            {
                await ProduceAsync(producer, Compacted, 20, CreateState);
                return source.Consume(Compacted)[0].Offset > 0;
            },
            "the first compaction"
        );

        // The cleaner reads the configuration when it selects a log, so it may finish one more pass.
        var lag = new ConfigEntry
        {
            Name = "min.compaction.lag.ms",
            Value = "86400000",
            IncrementalOperation = AlterConfigOpType.Set,
        };
        var resource = new ConfigResource { Type = ResourceType.Topic, Name = Compacted };
        await source.Admin.IncrementalAlterConfigsAsync(new() { [resource] = [lag] });
    }

    /// <returns>The groups, whose offsets are at records, at aborted records, at markers and at the end.</returns>
    private async Task<List<string>> BackUpUnderLoadAsync(SourceKafka source, SeaweedServer seaweed)
    {
        var s3 = new S3Location
        {
            Bucket = seaweed.Bucket,
            Endpoint = seaweed.Endpoint,
            AccessKeyIdFile = seaweed.AccessKeyIdFile,
            SecretAccessKeyFile = seaweed.SecretAccessKeyFile,
        };
        await using var pod = new BackupProcess();
        await pod.StartAsync(
            BackupProcess.CreateJob(source.Connection.Bootstrap, new StorageLocation { S3 = s3 }) with
            {
                EncryptionKeyFile = _folder.File("key"),
                Backup = new BackupSettings
                {
                    Owner = "streaming/production/1",
                    Topics = new() { Include = ["trip.*"] },
                    Interval = TimeSpan.FromSeconds(1),
                },
            }
        );

        using var plain = source.CreateProducer(
            new() { EnableIdempotence = true, CompressionType = CompressionType.Lz4 }
        );
        using var committing = source.CreateTransactionalProducer("trip.committing");
        using var aborting = source.CreateTransactionalProducer("trip.aborting");
        await pod.CheckpointAsync();
        var firstCheckpoints = (await pod.SyncAsync()).Backup!.Recent.Count;
        var rounds = 0;
        await Eventually.TrueAsync(
            async () =>
            {
                // Each partition gets 2 committed records, 2 aborted ones, 1 committed one and 2 markers.
                committing.BeginTransaction();
                aborting.BeginTransaction();
                await ProduceAsync(committing, Transactional, 2, CreateUnusual);
                await ProduceAsync(aborting, Transactional, 2, () => new() { Value = "aborted"u8.ToArray() });
                await ProduceAsync(plain, Plain, 200, CreateUnusual);
                // No topic may grow more slowly, because the groups commit the same offsets in each.
                await ProduceAsync(plain, Compacted, 7, CreateState);
                await ProduceAsync(plain, Compacting, 20, CreateState);
                await ProduceAsync(committing, Transactional, 1, CreateUnusual);
                aborting.AbortTransaction(SourceKafka.Timeout);
                committing.CommitTransaction(SourceKafka.Timeout);
                return ++rounds >= 10 && (await pod.SyncAsync()).Backup?.Recent.Count >= firstCheckpoints + 3;
            },
            "three checkpoints under load"
        );
        await Eventually.TrueAsync(
            async () =>
                await source.GetOffsetAsync(Transactional, OffsetKind.LastStable, 0) == rounds * 7
                && await source.GetOffsetAsync(Transactional, OffsetKind.LastStable, 1) == rounds * 7,
            "the last transaction markers"
        );

        var groups = new List<string>();
        foreach (var offset in new[] { 1, 2, 4, 5, 6, 30, (rounds * 7) - 1 })
        {
            groups.Add($"trip.at-{offset}");
            foreach (var topic in new[] { Plain, Transactional, Compacted })
                await source.CommitAsync(groups[^1], topic, 0, offset);
        }

        await pod.CheckpointAsync();
        return groups;
    }

    /// <returns>The standard error of the command.</returns>
    private async Task<string> RestoreAsync(SeaweedServer seaweed, SourceKafka target)
    {
        using var output = new StringWriter();
        using var error = new StringWriter();
        string[] arguments =
        [
            "backup",
            "restore",
            $"--from=s3://{seaweed.Bucket}",
            $"--endpoint={seaweed.Endpoint}",
            $"--access-key-id-file={seaweed.AccessKeyIdFile}",
            $"--secret-access-key-file={seaweed.SecretAccessKeyFile}",
            $"--encryption-key-file={_folder.File("key")}",
            $"--bootstrap-servers={target.Connection.Bootstrap}",
        ];
        var services = LiveServices.Create() with { Console = new CliConsole(output, error) };

        var code = await CommandRunner.InvokeAsync(arguments, services, default);

        Assert.True(code == 0, error.ToString());
        Assert.Contains(": 4 topics, ", output.ToString());
        return error.ToString();
    }

    /// <summary>Returns the committed records of a partition without offsets, one character per byte.</summary>
    private async Task<string> DumpAsync(SourceKafka kafka, string topic, int partition)
    {
        var file = _folder.File("dump");
        string[] kcat =
        [
            TestDependencies.Current.Kcat!,
            .. $"-C -e -q -b {kafka.Connection.Bootstrap} -t {topic} -p {partition} -o beginning".Split(' '),
            .. "-X isolation.level=read_committed -X check.crcs=true -X fetch.wait.max.ms=10".Split(' '),
            "-f",
            @"%k %K %T [%h] %S %s\n",
        ];
        (await ToolRun.RunAsync("sh", ["-c", "exec \"$@\" > \"$0\"", file, .. kcat], default)).EnsureSuccess();
        var text = await File.ReadAllTextAsync(file, Encoding.Latin1);
        Assert.NotEmpty(text);
        return text;
    }

    private static async Task ProduceAsync(
        IProducer<byte[]?, byte[]?> producer,
        string topic,
        int countPerPartition,
        Func<Message<byte[]?, byte[]?>> create
    ) =>
        await Task.WhenAll(
            Enumerable
                .Range(0, countPerPartition * Partitions)
                .Select(index => producer.ProduceAsync(new TopicPartition(topic, index % Partitions), create()))
        );

    /// <summary>Creates a record with a unique header for one of a few keys. Some are tombstones.</summary>
    private Message<byte[]?, byte[]?> CreateState() =>
        new()
        {
            Key = Encoding.UTF8.GetBytes($"customer-{_random.Next(8)}"),
            Value = _random.Next(10) == 0 ? null : Encoding.UTF8.GetBytes($"state-{_written}"),
            Headers = new Headers { { "number", Encoding.UTF8.GetBytes($"{++_written}") } },
        };

    private Message<byte[]?, byte[]?> CreateUnusual() =>
        new()
        {
            Key = CreateBytes(16),
            Value = CreateBytes(2000),
            Timestamp = new Timestamp(TimeProvider.System.GetUtcNow().AddMinutes(-_random.Next(3000))),
            Headers = new Headers
            {
                { "trace", null },
                { "retry", [] },
                { "trace", Encoding.UTF8.GetBytes($"{++_written}") },
            },
        };

    private byte[]? CreateBytes(int maxLength)
    {
        var bytes = new byte[_random.Next(8) == 0 ? 0 : _random.Next(maxLength)];
        _random.NextBytes(bytes);
        return _random.Next(8) == 0 ? null : bytes;
    }
}
