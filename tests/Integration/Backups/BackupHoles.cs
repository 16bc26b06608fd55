using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Format.Checkpoints;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>Leaves holes in a backup whose hashes are all valid, as a fetcher does that skips offsets.</summary>
internal static class BackupHoles
{
    /// <summary>Stores a checkpoint that advances partition 0 of a topic without storing its records.</summary>
    public static async Task<Checkpoint> SkipAsync(BackupFolder folder, string topic, long nextOffset)
    {
        var repository = await BackupRepository.OpenAsync(folder.Store, key: null, default);
        var writer = await BackupWriter.OpenAsync(repository, default);
        var topics = writer.Last!.Topics.Select(state => state.Name == topic ? Skip(state) : state);
        return await writer.CommitAsync(writer.Last with { Topics = [.. topics], Packs = [] }, default);

        TopicState Skip(TopicState state) =>
            state with
            {
                Partitions =
                [
                    state.Partitions[0] with
                    {
                        NextOffset = nextOffset,
                        LastBatch = null,
                    },
                    .. state.Partitions.Skip(1),
                ],
            };
    }

    /// <summary>Creates a topic with 30 records, and a backup of it that lacks offsets 10 to 19.</summary>
    public static async Task<Checkpoint> CreateAsync(SourceKafka kafka, BackupFolder folder, string topic)
    {
        await kafka.CreateTopicAsync(topic);
        using var backup = new SteppedBackup(kafka, folder, SteppedBackup.Selecting(topic));
        using var producer = kafka.CreateProducer(new());
        await SourceKafka.ProduceAsync(producer, topic, 0, Values(0, 10));
        await backup.RunRoundAsync();
        await SourceKafka.ProduceAsync(producer, topic, 0, Values(10, 20));
        await SkipAsync(folder, topic, nextOffset: 20);
        return await backup.RunRoundAsync();
    }

    public static IEnumerable<string> Values(int first, int count) =>
        Enumerable.Range(first, count).Select(number => $"key-{number}:value");
}
