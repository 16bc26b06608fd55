using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Format.Blocks;
using GitOpsKafka.Backup.Format.Catalogs;
using GitOpsKafka.Backup.Format.Checkpoints;
using GitOpsKafka.Backup.Format.Packs;
using GitOpsKafka.Backup.Retention;
using GitOpsKafka.Backup.Storage;
using GitOpsKafka.Backup.Verification;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Support.Backups;

/// <summary>Writes a backup as the capture does, from topics that exist only in the test. Not thread-safe.</summary>
internal sealed class SampleBackup(BackupRepository repository, BackupWriter writer, FakeTimeProvider time)
{
    public const string Owner = "streaming/production/4f2a91c0";
    public const string KeyText = "Z2l0b3Bza2Fma2EtdGVzdC1rZXktMDEyMzQ1Njc4OWE=";

    public static readonly DateTimeOffset Start = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);

    private static readonly CancellationToken None = CancellationToken.None;

    private readonly List<(HistoryKey History, RetentionClass Class, SampleRecord[] Records)> _pending = [];

    public static EncryptionKey Key { get; } = EncryptionKey.Parse(System.Text.Encoding.ASCII.GetBytes(KeyText), "key");

    public BackupRepository Repository => repository;

    public BackupWriter Writer => writer;

    public FakeTimeProvider Time => time;

    /// <summary>The topics of the next checkpoint by name.</summary>
    public SortedDictionary<string, TopicState> Topics { get; } = new(StringComparer.Ordinal);

    public int BlockLength { get; set; } = BlockBuilder.DefaultTargetLength;

    public int PackLength { get; set; } = PackWriter.DefaultPackLength;

    public bool Compress { get; set; } = true;

    public static async Task<SampleBackup> CreateAsync(IObjectStore store, bool isEncrypted = false)
    {
        var time = new FakeTimeProvider(Start);
        var repository = await BackupRepository.OpenOrCreateAsync(store, Owner, isEncrypted ? Key : null, time, None);
        return new SampleBackup(repository, await BackupWriter.OpenAsync(repository, None), time);
    }

    /// <summary>Returns the records of each partition at a checkpoint, by keys such as <c>orders/0</c>.</summary>
    public static async Task<Dictionary<string, List<SampleRecord>>> ReadAsync(BackupReader reader, long sequence)
    {
        var checkpoint = await reader.ReadCheckpointAsync(sequence, None);
        var names = checkpoint.Topics.ToDictionary(topic => topic.Id, topic => topic.Name);
        var records = checkpoint
            .Topics.SelectMany(topic => topic.Partitions.Select(partition => $"{topic.Name}/{partition.Partition}"))
            .ToDictionary(name => name, _ => new List<SampleRecord>());
        var entries = reader.ListBlocksAsync(checkpoint, checkpoint.Topics, None);
        await foreach (var block in new BlockReader(reader.Repository).ReadAsync(entries, onDamage: null, None))
        {
            var history = block.Entry.History;
            using (block)
                records[$"{names[history.TopicId]}/{history.Partition}"].AddRange(SampleRecord.ReadAll(block));
        }

        return records;
    }

    public async Task<Dictionary<string, List<SampleRecord>>> ReadAsync(long sequence) =>
        await ReadAsync(await BackupReader.OpenAsync(repository, None), sequence);

    public async Task<List<long>> ReadOffsetsAsync(long sequence, string topic) =>
        [.. (await ReadAsync(sequence))[$"{topic}/0"].Select(record => record.Offset)];

    /// <summary>Creates a topic, or recreates it with another ID.</summary>
    public void CreateTopic(string name, int partitions = 1, bool isCompacted = false) =>
        Topics[name] = new TopicState
        {
            Name = name,
            Id = $"id-{name}-{writer.NextSequence}",
            IsCompacted = isCompacted,
            Partitions = [.. Enumerable.Range(0, partitions).Select(BeginHistory)],
        };

    public PartitionState BeginHistory(int partition) =>
        new()
        {
            Partition = partition,
            Generation = writer.NextSequence,
            NextOffset = 0,
        };

    public void Update(string topic, int partition, Func<PartitionState, PartitionState> change) =>
        Topics[topic] = Topics[topic] with
        {
            Partitions =
            [
                .. Topics[topic].Partitions.Select(state => state.Partition == partition ? change(state) : state),
            ],
        };

    /// <summary>Adds records with the next offsets to the next checkpoint.</summary>
    public void Produce(string topic, int count, int partition = 0)
    {
        var next = Topics[topic].Partitions[partition].NextOffset;
        Add(topic, partition, [.. Enumerable.Range(0, count).Select(index => SampleRecord.At(next + index))]);
    }

    public void Add(string topic, int partition, params SampleRecord[] records)
    {
        if (records.Length == 0)
            return;
        var state = Topics[topic];
        var retentionClass = state.IsCompacted ? RetentionClass.Compacted : RetentionClass.Expiring;
        _pending.Add((state.HistoryOf(state.Partitions[partition]), retentionClass, records));
        Update(topic, partition, current => current with { NextOffset = records[^1].Offset + 1 });
    }

    public void AddToPendingBase(string topic, params SampleRecord[] records)
    {
        var generation = Topics[topic].Partitions[0].PendingBase?.Generation ?? writer.NextSequence;
        _pending.Add((new HistoryKey(Topics[topic].Id, 0, generation), RetentionClass.Compacted, records));
        Update(topic, 0, state => state with { PendingBase = new PendingBase(generation, records[^1].Offset + 1) });
    }

    /// <summary>Stores the pending records, and returns the checkpoint that would commit them.</summary>
    public async Task<Checkpoint> WritePacksAsync()
    {
        await using var packs = new PackWriter(repository, writer.NextSequence, Compress, PackLength);
        var block = new BlockBuilder(BlockLength);
        foreach (var (history, retentionClass, records) in _pending)
        {
            foreach (var record in records)
            {
                record.AppendTo(block);
                if (block.IsFull)
                    await packs.AddAsync(history, retentionClass, block, None);
            }

            await packs.AddAsync(history, retentionClass, block, None);
        }

        return new Checkpoint
        {
            Time = time.GetUtcNow(),
            IsComplete = true,
            Topics = [.. Topics.Values],
            Packs = await packs.CompleteAsync(None),
        };
    }

    /// <summary>Commits a checkpoint, and advances the clock by one minute.</summary>
    public async Task<Checkpoint> CommitAsync(Func<Checkpoint, Checkpoint>? change = null)
    {
        var draft = await WritePacksAsync();
        var checkpoint = await writer.CommitAsync(change?.Invoke(draft) ?? draft, None);
        _pending.Clear();
        time.Advance(TimeSpan.FromMinutes(1));
        return checkpoint;
    }

    public BackupRetention Retention(int? minutes) =>
        new(repository, minutes is { } value ? TimeSpan.FromMinutes(value) : null, time);

    public Task<VerificationReport> VerifyAsync(bool download = true, string? expectedHash = null) =>
        BackupVerifier.VerifyAsync(repository, download, expectedHash, None);
}
