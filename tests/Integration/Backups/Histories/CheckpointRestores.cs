using Confluent.Kafka;
using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Format.Checkpoints;
using GitOpsKafka.Backup.Restore;
using GitOpsKafka.Backup.Storage;
using GitOpsKafka.Core.BackupProtocol;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Integration.Backups.Histories;

/// <summary>Restores every complete checkpoint of a backup under its own prefix, and reads the results.</summary>
/// <param name="groups">The input of each group.</param>
internal sealed class CheckpointRestores(
    SourceKafka target,
    IObjectStore store,
    IReadOnlyDictionary<string, TopicPartition> groups
)
{
    public async Task<List<RestoredCheckpoint>> RestoreAllAsync()
    {
        var repository = await BackupRepository.OpenAsync(store, key: null, default);
        var reader = await BackupReader.OpenAsync(repository, default);
        var checkpoints = (await reader.ListAsync(default)).Checkpoints;
        var results = new List<RestoredCheckpoint>();
        foreach (var info in checkpoints.Where(info => info.IsComplete))
        {
            var next = checkpoints.FirstOrDefault(later => later.Sequence > info.Sequence && later.Time > info.Time);
            var checkpoint = await reader.ReadCheckpointAsync(info.Sequence, default);
            results.Add(new RestoredCheckpoint(checkpoint, next?.Time ?? DateTimeOffset.MaxValue));
            await RestoreAsync(repository, checkpoint);
            foreach (var (group, input) in groups)
                results[^1].GroupOffsets[group] = await ReadOffsetAsync(group, Rename(checkpoint, input));
            await ClientCalls.BlockAsync(() => ReadRecords(results[^1]));
            await target.Admin.DeleteTopicsAsync(checkpoint.Topics.Select(topic => Prefix(checkpoint) + topic.Name));
        }

        return results;
    }

    private static string Prefix(Checkpoint checkpoint) => $"at{checkpoint.Sequence}.";

    private static TopicPartition Rename(Checkpoint checkpoint, TopicPartition source) =>
        new(Prefix(checkpoint) + source.Topic, source.Partition);

    private async Task RestoreAsync(BackupRepository repository, Checkpoint checkpoint)
    {
        var settings = new RestoreSettings
        {
            Id = $"at{checkpoint.Sequence}",
            Point = new RestorePoint { Checkpoint = checkpoint.Sequence },
            Rename = [new TopicRename { From = "*", To = $"{Prefix(checkpoint)}*" }],
        };
        using var runner = new RestoreRunner(
            _ => Task.FromResult(repository),
            target.Client,
            settings,
            TimeProvider.System,
            NullLogger.Instance
        )
        {
            RetryTimeout = ClientCalls.Timeout,
        };
        await runner.RunAsync(default);
        Assert.True(
            runner.Report is { Fault: null, Restore.Phase: RestorePhase.Completed },
            $"The restore of checkpoint {checkpoint.Sequence} failed: {runner.Report.Fault}"
        );

        // Nothing is damaged, so only the end of an unavailable partition may be reported as missing.
        foreach (var range in runner.Report.Restore!.Missing)
        {
            var state = checkpoint.Topics.Single(topic => topic.Name == range.Topic).Partitions[range.Partition];
            Assert.True(
                state.IsUnavailable && range.FromOffset >= state.NextOffset,
                $"The restore of checkpoint {checkpoint.Sequence} reports {range}."
            );
        }
    }

    /// <summary>Uses a consumer, because the admin client of librdkafka 2.16 crashes on a coordinator error.</summary>
    private async Task<long> ReadOffsetAsync(string group, TopicPartition partition)
    {
        List<TopicPartitionOffset> offsets = [];
        await ClientCalls.RepeatAsync($"the offset of {group}", () => ClientCalls.BlockAsync(() =>
            {
                using var consumer = target.CreateConsumer(new ConsumerConfig { GroupId = group });
                offsets = consumer.Committed([partition], SourceKafka.Timeout);
                return true;
            }));
        return offsets[0].Offset;
    }

    private void ReadRecords(RestoredCheckpoint restored)
    {
        var sources = restored
            .Checkpoint.Topics.SelectMany(topic =>
                topic.Partitions.Select(state => new TopicPartition(topic.Name, state.Partition))
            )
            .ToDictionary(source => Rename(restored.Checkpoint, source));
        foreach (var source in sources.Values)
            restored.Records[source] = [];
        using var consumer = ModelAdmin.CreateReader(target);
        consumer.Assign(sources.Keys.Select(partition => new TopicPartitionOffset(partition, 0)));
        var unfinished = sources.Keys.ToHashSet();
        while (unfinished.Count > 0)
        {
            var result = consumer.Consume(ClientCalls.Timeout)
                ?? throw new TimeoutException($"Timed out reading {unfinished.First()}.");
            var records = restored.Records[sources[result.TopicPartition]];
            if (result.IsPartitionEOF)
                unfinished.Remove(result.TopicPartition);
            else
                records.Add((result.Offset, ModelRecord.ContentOf(result.Message, result.Message.Timestamp)));
        }
    }
}
