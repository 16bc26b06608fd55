using System.Formats.Tar;
using System.IO.Compression;
using Confluent.Kafka;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Integration.Backups;
using GitOpsKafka.Tests.Integration.Users;
using GitOpsKafka.Tests.Support.Backups;

namespace GitOpsKafka.Tests.Integration.Compatibility;

/// <summary>
/// A working copy of the backups that a release wrote, with the broker that they were taken from. The broker's data
/// is part of a recording, because backups and journals refer to its cluster, topic and producer IDs. Not thread-safe.
/// </summary>
internal sealed class BackupRecording : IAsyncDisposable
{
    /// <summary>The backup that has every checkpoint.</summary>
    public const string Encrypted = "encrypted";

    /// <summary>The backup that has a catalog, expired data and an unfinished restore.</summary>
    public const string Expired = "expired";

    /// <summary>The prefix of the topics that the unfinished restore writes.</summary>
    public const string Unfinished = "resumed";

    /// <summary>The prefix of the topics that are backed up.</summary>
    public const string Source = "shop";

    public const string Group = "shop.billing";

    public const string KafkaVersion = "4.3.1";

    private const string BrokerArchive = "broker.tar.gz";

    private readonly TempFolder _folder = new("recorded-backups");
    private readonly KafkaBroker _broker;

    private BackupRecording(KafkaBroker broker)
    {
        _broker = broker;
        Kafka = new SourceKafka(broker.BootstrapServers);
    }

    /// <summary>The partitions, without the prefix of their topics.</summary>
    public static (string Topic, int Partition)[] Partitions { get; } =
    [("orders", 0), ("orders", 1), ("customers", 0), ("payments", 0)];

    public SourceKafka Kafka { get; }

    public string KeyFile => PathOf("key");

    private string Root => _folder.CreateFolder("files");

    /// <param name="recording">The folder of a recording. Null for an empty broker without backups.</param>
    public static async Task<BackupRecording> StartAsync(string? recording)
    {
        // Nothing may expire, however old the recording is.
        var settings = new Dictionary<string, string>(AclTestBroker.AuthorizerConfig)
        {
            ["log.retention.ms"] = "-1",
            ["log.cleaner.backoff.ms"] = "3600000",
            ["offsets.retention.minutes"] = $"{int.MaxValue}",
            ["offsets.topic.num.partitions"] = "1",
            ["transaction.state.log.num.partitions"] = "1",
            ["broker.session.timeout.ms"] = "60000",
        };
        var broker = await KafkaBroker.FormatNewAsync(default, TestDependencies.Current.Kafka(KafkaVersion), settings);
        var copy = new BackupRecording(broker);
        try
        {
            if (recording is not null)
                await copy.LoadAsync(recording);
            await broker.StartAsync(default);
            return copy;
        }
        catch
        {
            await copy.DisposeAsync();
            throw;
        }
    }

    public string PathOf(string name) => Path.Combine(Root, name);

    /// <summary>Runs the program of a backup pod until it has copied everything.</summary>
    public async Task BackUpAsync(string backup)
    {
        await using var process = new BackupProcess();
        await process.StartAsync(CreateJob(backup, retention: null));
        await process.CheckpointAsync();
    }

    public BackupJob CreateJob(string backup, TimeSpan? retention) =>
        BackupProcess.CreateJob(
            _broker.BootstrapServers,
            new() { Path = Directory.CreateDirectory(PathOf(backup)).FullName }
        ) with
        {
            EncryptionKeyFile = backup == Encrypted ? KeyFile : null,
            Backup = SteppedBackup.Selecting(Source) with { Interval = TimeSpan.FromHours(1), Retention = retention },
        };

    /// <summary>Returns the arguments of <c>dotnet</c> for a subcommand of <c>gitopskafka backup</c>.</summary>
    public string[] Command(string backup, params string[] arguments)
    {
        string[] command = [Checkout.GetProgramPath("cli"), "backup", .. arguments, $"--from={PathOf(backup)}"];
        return backup == Encrypted ? [.. command, $"--encryption-key-file={KeyFile}"] : command;
    }

    /// <summary>Returns a restore without <c>--id</c>, so that every release has to derive the same ID.</summary>
    public string[] RestoreCommand(string backup, string prefix) =>
        Command(
            backup,
            "restore",
            $"--bootstrap-servers={_broker.BootstrapServers}",
            $"--rename={Source}.*={prefix}.*"
        );

    /// <summary>Writes ten records to each partition, and an aborted transaction.</summary>
    public async Task ProduceAsync(int round, CompressionType compression)
    {
        using var plain = Kafka.CreateProducer(new() { EnableIdempotence = true, CompressionType = compression });
        using var transactional = Kafka.CreateTransactionalProducer("payments");
        transactional.BeginTransaction();
        await SourceKafka.ProduceAsync(transactional, $"{Source}.payments", 0, "aborted");
        transactional.AbortTransaction();
        transactional.BeginTransaction();
        await Task.WhenAll(
            from target in Partitions
            from number in Enumerable.Range(round * 10, 10)
            let producer = target.Topic == "payments" ? transactional : plain
            select producer.ProduceAsync(
                new TopicPartition($"{Source}.{target.Topic}", target.Partition),
                Record(number)
            )
        );
        transactional.CommitTransaction();

        // Kafka writes the commit marker after it has responded.
        await Eventually.TrueAsync(
            () => Task.FromResult(Read(Source).Count == round * 10 * Partitions.Length),
            "the commit marker"
        );
    }

    /// <summary>Reads every field of the committed records with librdkafka.</summary>
    /// <param name="fromGroup">Whether to start at the offsets of <see cref="Group"/>.</param>
    public List<string> Read(string prefix, bool fromGroup = false)
    {
        using var consumer = Kafka.CreateConsumer(
            new ConsumerConfig
            {
                GroupId = Group,
                EnableAutoCommit = false,
                EnablePartitionEof = true,
                FetchWaitMaxMs = 10,
                AutoOffsetReset = AutoOffsetReset.Earliest,
            }
        );
        var records = new List<string>();
        foreach (var (topic, partition) in Partitions)
        {
            var start = fromGroup ? Offset.Stored : Offset.Beginning;
            consumer.Assign(new TopicPartitionOffset($"{prefix}.{topic}", partition, start));
            while ((consumer.Consume(SourceKafka.Timeout) ?? throw new TimeoutException()).Message is { } record)
                records.Add($"{topic}/{partition} {Describe(record)}");
        }

        return records;
    }

    /// <summary>Stops the broker, and saves its data and the backups.</summary>
    public async Task SaveAsync(string recording)
    {
        await _broker.StopAsync(default);
        CopyFiles(Root, recording);
        await using var archive = new GZipStream(
            File.Create(Path.Combine(recording, BrokerArchive)),
            CompressionLevel.SmallestSize
        );
        await TarFile.CreateFromDirectoryAsync(_broker.DataFolder, archive, includeBaseDirectory: false);
    }

    public async ValueTask DisposeAsync()
    {
        Kafka.Dispose();
        await _broker.DisposeAsync();
        _folder.Dispose();
    }

    private async Task LoadAsync(string recording)
    {
        CopyFiles(recording, Root);
        Directory.Delete(_broker.DataFolder, recursive: true);
        Directory.CreateDirectory(_broker.DataFolder);
        await using var archive = new GZipStream(File.OpenRead(PathOf(BrokerArchive)), CompressionMode.Decompress);
        await TarFile.ExtractToDirectoryAsync(archive, _broker.DataFolder, overwriteFiles: false);
    }

    private static void CopyFiles(string source, string target)
    {
        foreach (var file in Directory.GetFiles(source, "*", SearchOption.AllDirectories))
        {
            var copy = Path.Combine(target, Path.GetRelativePath(source, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }
    }

    private static Message<byte[]?, byte[]?> Record(int number) =>
        new()
        {
            Key = [(byte)(number % 7)],
            Value = number % 10 == 9 ? null : new byte[number % 10 * 8],
            Headers = new Headers { { "trace", [(byte)number] }, { "trace", null } },
            Timestamp = new Timestamp(1_700_000_000_000 + number, TimestampType.CreateTime),
        };

    private static string Describe(Message<byte[]?, byte[]?> record)
    {
        var headers = record.Headers.Select(header => $"{header.Key}={ToHex(header.GetValueBytes())}");
        return $"{record.Timestamp.UnixTimestampMs} {ToHex(record.Key)} {ToHex(record.Value)} "
            + string.Join(',', headers);
    }

    private static string ToHex(byte[]? bytes) => bytes is null ? "null" : Convert.ToHexString(bytes);
}
