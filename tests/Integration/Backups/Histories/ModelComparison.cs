using GitOpsKafka.Backup.Format.Checkpoints;

namespace GitOpsKafka.Tests.Integration.Backups.Histories;

/// <summary>
/// Compares one restored checkpoint with the model. Rounds run beside the writes, so the checkpoint says where each
/// partition begins and ends. The model bounds those claims, and determines the records between them.
/// </summary>
internal sealed class ModelComparison(RestoredCheckpoint restored, HistoryLog log)
{
    private readonly Checkpoint _checkpoint = restored.Checkpoint;

    /// <summary>For each partition, the offset in the target by the offset in the source.</summary>
    private readonly Dictionary<ModelPartition, Dictionary<long, long>> _offsets = [];

    public void Compare(IReadOnlyList<ModelTopic> topics, IEnumerable<ModelProcessor> processors)
    {
        log.Count(HistoryEvent.RestoredCheckpoint);
        foreach (var unknown in _checkpoint.Topics.ExceptBy(topics.Select(topic => topic.Id), topic => topic.Id))
            Fail($"topic {unknown.Name} never had the ID {unknown.Id}");
        foreach (var partition in topics.SelectMany(topic => topic.Partitions))
        {
            _offsets[partition] = [];
            var topic = _checkpoint.Topics.SingleOrDefault(candidate => candidate.Id == partition.Topic.Id);
            var mayBeDeleted = partition.Topic.DeletedAt < restored.StoredBy;
            if (topic?.Partitions.ElementAtOrDefault(partition.Id.Partition) is { } state)
            {
                CompareBounds(partition, state);
                CompareRecords(partition, state);
            }
            else if (partition.StableAt(_checkpoint.Time) > 0 && !mayBeDeleted)
            {
                Fail($"{partition} is missing");
            }
        }

        foreach (var processor in processors)
        {
            CompareGroupOffset(processor);
            RequireOutputs(processor);
        }
    }

    private void CompareBounds(ModelPartition partition, PartitionState state)
    {
        if (state.LogStartOffset > partition.HighestLogStartAt(restored.StoredBy))
            Fail($"{partition} begins at {state.LogStartOffset}, but the records below that were not deleted");

        // The restore reports that such a partition has an earlier state.
        if (state.IsUnavailable)
            return;

        // A group whose offset is held back needs its inputs again, even if Kafka has deleted them.
        var offsets = _checkpoint.Groups.SelectMany(group => group.Offsets);
        var isNeeded =
            _checkpoint.HeldGroups is not null
            && offsets.Any(offset => offset.Topic == partition.Topic.Name && offset.Offset <= state.LogStartOffset);
        if (state.LogStartOffset < partition.LowestLogStartAt(_checkpoint.Time) && !isNeeded)
            Fail($"{partition} begins at {state.LogStartOffset}, which had been deleted");
        if (state.NextOffset < partition.StableAt(_checkpoint.Time))
            Fail(
                $"{partition} ends at {state.NextOffset}, but was stable up to {partition.StableAt(_checkpoint.Time)}"
            );
    }

    private void CompareRecords(ModelPartition partition, PartitionState state)
    {
        var actual = new Queue<(long Offset, string Content)>(restored.Records[partition.Id]);
        var superseded = partition.SupersededAt(restored.StoredBy);
        var lost = new List<ModelRecord>();
        log.Count(HistoryEvent.ComparedRecord, actual.Count);
        foreach (var record in partition.Records)
        {
            if (!record.IsCommitted || record.Offset < state.LogStartOffset || record.Offset >= state.NextOffset)
                continue;

            // A new history begins at the first record that Kafka still has when it is fetched, and reports no gap.
            var hasFirstLogStart = state.Generation == _checkpoint.Sequence || _checkpoint.HeldGroups is not null;
            var precedesHistory = hasFirstLogStart && _offsets[partition].Count == 0 && IsDeleted(partition, record);
            if (actual.TryPeek(out var next) && next.Content == record.Content)
                _offsets[partition][record.Offset] = actual.Dequeue().Offset;
            else if (!precedesHistory && !superseded.Contains(record.Offset) && !IsInReportedGap(partition, record))
                lost.Add(record);
        }

        if (actual.TryPeek(out var extra))
            Fail($"{partition} has an unexpected record at restored offset {extra.Offset}: {extra.Content}");
        if (lost is [var first, ..])
            Fail($"{partition} has lost {lost.Count} records, from offset {first.Offset}: {first.Content}");
    }

    private bool IsDeleted(ModelPartition partition, ModelRecord record) =>
        record.Offset < partition.HighestLogStartAt(restored.StoredBy);

    private bool IsInReportedGap(ModelPartition partition, ModelRecord record) =>
        IsDeleted(partition, record)
        && _checkpoint.Gaps.Any(gap =>
            gap.Topic == partition.Topic.Name
            && gap.Partition == partition.Id.Partition.Value
            && gap.FromOffset <= record.Offset
            && record.Offset < gap.ToOffset
        );

    private void CompareGroupOffset(ModelProcessor processor)
    {
        var actual = restored.GroupOffsets[processor.Group];
        if (_checkpoint.Groups.SingleOrDefault(group => group.Name == processor.Group)?.Offsets is not [var stored])
        {
            if (actual >= 0)
                Fail($"group {processor.Group} continues at {actual}, but the checkpoint has no offset for it");
            return;
        }

        log.Count(HistoryEvent.ComparedGroupOffset);
        var expected = _offsets[processor.Input].Keys.Count(offset => offset < stored.Offset);
        if (actual != expected)
            Fail($"group {processor.Group} continues at {actual} instead of {expected}");
        if (expected > 0 && !processor.Committed.Exists(transaction => transaction.NextOffset == stored.Offset))
            Fail($"group {processor.Group} never committed offset {stored.Offset}");
    }

    /// <summary>Checks that the restored group reads every input again whose outputs were not restored.</summary>
    private void RequireOutputs(ModelProcessor processor)
    {
        var position = restored.GroupOffsets[processor.Group];
        var superseded = _offsets.Keys.ToDictionary(
            partition => partition,
            partition => partition.SupersededAt(restored.StoredBy)
        );
        foreach (var transaction in processor.Committed)
        {
            var consumed = transaction.Inputs.Count(input =>
                _offsets[processor.Input].GetValueOrDefault(input.Offset, long.MaxValue) < position
            );
            log.Count(HistoryEvent.ConsumedInput, consumed);
            var absent = transaction.Outputs.FindAll(output =>
                !_offsets[output.Partition].ContainsKey(output.Record.Offset)
                && !superseded[output.Partition].Contains(output.Record.Offset)
                && !IsDeleted(output.Partition, output.Record)
            );
            if (consumed > 0 && absent is [var first, ..])
            {
                Fail(
                    $"{consumed} inputs of group {processor.Group} count as consumed, but {absent.Count} of their "
                        + $"outputs are absent, from offset {first.Record.Offset} of {first.Partition}"
                );
            }
        }
    }

    private void Fail(string problem) =>
        log.Fail($"at checkpoint {_checkpoint.Sequence} ({_checkpoint.Time:HH:mm:ss.fff}), {problem}.");
}
