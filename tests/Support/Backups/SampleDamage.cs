using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Format.Blocks;
using GitOpsKafka.Backup.Format.Checkpoints;
using GitOpsKafka.Backup.Format.Packs;
using GitOpsKafka.Backup.Storage;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Tests.Support.Backups;

/// <summary>
/// A small backup with every kind of object. Each of four checkpoints adds one pack, with five records for each of
/// three partitions. The first checkpoint has expired into a catalog. Immutable.
/// </summary>
internal sealed record SampleDamage(SampleBackup Backup, IReadOnlyList<BlockEntry> Blocks)
{
    public const int Records = 20;
    public const int GroupOffset = 12;

    public static IReadOnlyList<(string Topic, int Partition)> Partitions { get; } =
    [("orders", 0), ("orders", 1), ("payments", 0)];

    public static async Task<SampleDamage> CreateAsync(
        IObjectStore store,
        bool isEncrypted = false,
        string group = "billing"
    )
    {
        var backup = await SampleBackup.CreateAsync(store, isEncrypted);
        foreach (var (name, partitions) in Partitions.CountBy(partition => partition.Topic))
        {
            backup.CreateTopic(name, partitions);
            var forever = new Dictionary<string, string> { ["retention.ms"] = "-1" };
            backup.Topics[name] = backup.Topics[name] with { Configuration = forever, ReplicationFactor = 1 };
        }

        var blocks = new List<BlockEntry>();
        for (var round = 0; round < 4; round++)
        {
            foreach (var (topic, partition) in Partitions)
                backup.Produce(topic, 5, partition);
            var checkpoint = await backup.CommitAsync(draft =>
                draft with
                {
                    Groups = [new(group, [new("orders", 0, GroupOffset)])],
                }
            );
            blocks.AddRange(await PackIndex.ReadAsync(backup.Repository, checkpoint.Packs.Single(), default));
        }

        await backup.Retention(minutes: 3).RunAsync(default);
        await BackupReader.OpenPinnedAsync(backup.Repository, "other", backup.Time, default);
        return new SampleDamage(backup, blocks);
    }

    public static byte[] Flip(byte[] content, int position)
    {
        var flipped = content.ToArray();
        flipped[position] ^= 1;
        return flipped;
    }

    public static string Describe(IEnumerable<MissingRange> ranges) =>
        string.Join(
            ", ",
            ranges.Select(range => $"{range.Topic}/{range.Partition} {range.FromOffset}..{range.ToOffset}")
        );

    /// <summary>Returns the source offsets of a partition that are in none of the ranges.</summary>
    public static List<long> Remaining(IReadOnlyList<MissingRange> missing, string topic, int partition)
    {
        var ranges = missing.Where(range => range.Topic == topic && range.Partition == partition).ToList();
        var offsets = Enumerable.Range(0, Records).Select(offset => (long)offset);
        return
        [
            .. offsets.Where(offset =>
                !ranges.Exists(range => offset >= range.FromOffset && offset < (range.ToOffset ?? Records))
            ),
        ];
    }

    /// <summary>Returns the blocks whose own bytes have changed, or whose only index has.</summary>
    /// <param name="damaged">Null if the object is deleted.</param>
    public List<MissingRange> DependingOn(string key, byte[] original, byte[]? damaged)
    {
        var blocks = Blocks.Where(block => block.PackKey == key).ToList();
        var isIndexLost =
            ObjectKeys.SequenceOfPack(key) > 1 && HasChanged(blocks.Sum(block => block.Length), original.Length);
        return blocks
            .FindAll(block => isIndexLost || HasChanged((int)block.Position, (int)block.Position + block.Length))
            .ConvertAll(block => new MissingRange
            {
                Topic = Backup.Topics.Values.Single(topic => topic.Id == block.History.TopicId).Name,
                Partition = block.History.Partition,
                FromOffset = block.FirstOffset,
                ToOffset = block.EndOffset,
                Records = isIndexLost ? null : block.RecordCount,
                Key = key,
            });

        bool HasChanged(int from, int to) =>
            damaged is null
            || damaged.Length < to
            || !damaged.AsSpan(from..to).SequenceEqual(original.AsSpan(from..to));
    }
}
