namespace GitOpsKafka.Backup.Restore.Journal;

/// <summary>
/// Exports the offset map for applications that keep offsets outside Kafka. It writes the map in parts, because a
/// transactional topic can have one run for each record. Not thread-safe.
/// </summary>
/// <param name="started">The base offsets of each topic, by its target name.</param>
internal sealed class OffsetMapWriter(RestoreJournal journal, IReadOnlyDictionary<string, StartedTopic> started)
{
    private const int MaxRunsInPart = 100_000;

    private readonly Dictionary<(string Topic, int Partition), PartitionOffsetMap> _part = [];
    private int _runs;
    private int _parts;

    public async Task WriteAsync(
        BackupReader reader,
        IReadOnlyList<PlannedTopic> topics,
        CancellationToken cancellationToken
    )
    {
        await foreach (var block in PlannedBlock.ListAsync(reader, topics, cancellationToken))
        {
            AddRuns(block);
            if (_runs >= MaxRunsInPart)
                await FlushAsync(cancellationToken);
        }

        foreach (var topic in topics)
        {
            foreach (var partition in topic.State.Partitions)
            {
                var baseOffset = started[topic.TargetName].BaseOffsets[partition.Partition];
                var end = baseOffset + topic.RecordsByPartition[partition.Partition];
                RunsOf(topic, partition.Partition).AddRange(partition.NextOffset, end, 0);
            }
        }

        await FlushAsync(cancellationToken);
    }

    private void AddRuns(PlannedBlock block)
    {
        var runs = RunsOf(block.Topic, block.Partition);
        var target = started[block.Topic.TargetName].BaseOffsets[block.Partition] + block.FirstOrdinal;
        var toSkip = block.Skipped;
        foreach (var run in block.Entry.Runs)
        {
            var skipped = Math.Min(toSkip, run.Count);
            toSkip -= skipped;
            var source = run.FirstOffset + skipped;
            var count = run.Count - skipped;
            if (count == 0)
                continue;
            if (runs.Count > 0 && runs[^3] + runs[^1] == source)
            {
                runs[^1] += count;
            }
            else
            {
                runs.AddRange(source, target, count);
                _runs++;
            }

            target += count;
        }
    }

    private List<long> RunsOf(PlannedTopic topic, int partition)
    {
        if (!_part.TryGetValue((topic.Name, partition), out var map))
            _part[(topic.Name, partition)] = map = new PartitionOffsetMap(topic.Name, topic.TargetName, partition, []);
        return map.Runs;
    }

    private async Task FlushAsync(CancellationToken cancellationToken)
    {
        await journal.WriteOffsetsAsync(++_parts, [.. _part.Values], cancellationToken);
        _part.Clear();
        _runs = 0;
    }
}
