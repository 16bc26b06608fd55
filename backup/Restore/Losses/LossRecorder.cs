using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Backup.Restore.Journal;

namespace GitOpsKafka.Backup.Restore.Losses;

/// <summary>
/// Makes the plan and the journal of a restore omit the same ranges. A restore resumes by count, so the caller stores
/// the result before it writes any record that follows a new range. Thread-safe.
/// </summary>
internal sealed class LossRecorder(RestoreContext context, BackupReader reader)
{
    /// <summary>Counts the topics without the ranges of the journal, the given ones and any that it finds.</summary>
    /// <exception cref="BackupException">A new range precedes records that are already written.</exception>
    public async Task<(List<PlannedTopic> Topics, StoredProgress Progress)> RecountAsync(
        List<PlannedTopic> topics,
        StoredProgress progress,
        IEnumerable<PlannedLoss> found,
        CancellationToken cancellationToken
    )
    {
        var byTopic = found.ToLookup(loss => loss.Range.Topic, StringComparer.Ordinal);
        topics = topics.ConvertAll(topic =>
            topic with
            {
                Losses = [.. progress.Topics[topic.TargetName].Losses, .. byTopic[topic.Name]],
            }
        );
        topics = await RestorePlanner.CountAsync(reader, topics, context.Time.GetUtcNow(), cancellationToken);

        var started = progress.Topics.ToBuilder();
        foreach (var topic in topics)
        {
            var before = started[topic.TargetName];
            var added = topic.Losses.Except(before.Losses).Select(loss => MarkIfEmpty(loss, topic, before)).ToList();
            await RequireUnwrittenAsync(topic, added.FindAll(loss => loss.Range.Records != 0), cancellationToken);
            started[topic.TargetName] = before with
            {
                Losses = [.. before.Losses, .. added],
                Records = topic.RecordsByPartition,
            };
        }

        topics = topics.ConvertAll(topic => topic with { Losses = started[topic.TargetName].Losses });
        return (topics, progress with { Topics = started.ToImmutable() });
    }

    /// <summary>If a partition has as many records as before, its new ranges had none, such as only markers.</summary>
    private static PlannedLoss MarkIfEmpty(PlannedLoss loss, PlannedTopic topic, StartedTopic before) =>
        before.Records?[loss.Range.Partition] == topic.RecordsByPartition[loss.Range.Partition]
            ? loss with
            {
                Range = loss.Range with { Records = 0 },
            }
            : loss;

    private async Task RequireUnwrittenAsync(
        PlannedTopic topic,
        List<PlannedLoss> losses,
        CancellationToken cancellationToken
    )
    {
        if (losses.Count == 0)
            return;
        var partitions = context.Partitions.Of([topic]);
        var ends = await new TargetCluster(context.Client, context.Time).ListOffsetsAsync(
            partitions.Select(partition => partition.Live),
            OffsetKind.HighWatermark,
            cancellationToken
        );
        foreach (var (range, recordsBefore) in losses)
        {
            var partition = partitions[range.Partition];
            if (ends[partition.Id] > partition.BaseOffset + recordsBefore)
                throw LossErrors.AlreadyWritten(range);
        }
    }
}
