using GitOpsKafka.Backup.Restore.Journal;
using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Restore.Records;

/// <summary>The partitions of a restore. They outlive a failed attempt, so that the next one repeats little.</summary>
internal sealed class TargetPartitions
{
    private readonly ConcurrentDictionary<string, TargetPartition[]> _byTopic = new(StringComparer.Ordinal);

    /// <summary>The number of records that are known to be in Kafka. Any thread may read it.</summary>
    public long Written => _byTopic.Sum(topic => topic.Value.Sum(partition => partition.Written));

    public TargetPartition Of(PlannedBlock block) => _byTopic[block.Topic.TargetName][block.Partition];

    public List<TargetPartition> Of(IEnumerable<PlannedTopic> topics) =>
        [.. topics.SelectMany(topic => _byTopic[topic.TargetName])];

    /// <summary>Applies the numbers of records after the losses of a topic have changed.</summary>
    public void Recount(PlannedTopic topic)
    {
        foreach (var partition in _byTopic[topic.TargetName])
        {
            partition.Records = topic.RecordsByPartition[partition.Id.Number];
            partition.Written = Math.Min(partition.Written, partition.Records);
        }
    }

    /// <summary>Adds a topic or updates its leaders. A topic that has been recreated starts again.</summary>
    public void Update(PlannedTopic topic, TargetTopic target, StartedTopic started, LiveTopic live)
    {
        if (_byTopic.TryGetValue(live.Name, out var known) && known.All(partition => partition.Live.TopicId == live.Id))
        {
            foreach (var partition in known)
                partition.Live = live.Partitions[partition.Id.Number];
            return;
        }

        _byTopic[live.Name] =
        [
            .. topic.RecordsByPartition.Select(
                (records, index) =>
                    new TargetPartition
                    {
                        Live = live.Partitions[index],
                        Producer = started.Producer,
                        BaseOffset = started.BaseOffsets[index],
                        Records = records,
                        BatchBytes = TopicConfigs.BatchBytes(target.Configuration),
                        MaxBatchBytes = TopicConfigs.MaxBatchBytes(target.Configuration),
                        Written = started.IsVerified ? records : 0,
                    }
            ),
        ];
    }
}
