using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Clients.Kafka.Protocol.Topics;
using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Capture;

/// <summary>
/// Finds the logs that were replaced with an earlier state, such as a disk snapshot. Their offsets and leader epochs
/// are used a second time, so it fetches the last copied batch again and compares it. Not thread-safe.
/// </summary>
/// <param name="maxBytesPerSecond">The rate limit of the backup. Null for none.</param>
internal sealed class RollbackDetector(ClusterClient client, long? maxBytesPerSecond, TimeProvider time)
{
    /// <summary>Partitions without new records or a new leader are checked in turns, within this size.</summary>
    private const int IdleBytesPerRound = 1 << 20;

    private Dictionary<(Guid, PartitionId), (int LeaderEpoch, DateTimeOffset Time)> _checks = [];

    /// <summary>Returns the cut with the partitions marked that were rolled back or could not be checked.</summary>
    /// <param name="previous">The last checkpoint. Null if there is none.</param>
    public async Task<ClusterCut> CheckAsync(ClusterCut cut, Checkpoint? previous, CancellationToken cancellationToken)
    {
        var copies = FindCopies(cut, previous).ToList();
        var keys = copies.Select(copy => copy.Key).ToHashSet();
        _checks = _checks.Where(check => keys.Contains(check.Key)).ToDictionary();

        var due = SelectDue(copies.Where(copy => copy.HasBatchToCompare)).ToList();
        List<PartitionCut> found =
        [
            .. await CompareEpochsAsync(copies.FindAll(copy => copy.HasEarlierEpoch), cancellationToken),
            .. await CompareBatchesAsync(due, cancellationToken),
        ];
        var marked = found.ToDictionary(partition => partition.Live.Id);
        foreach (var copy in due)
        {
            // The round may still fail, and the next one must then find the rollback again.
            if (marked.ContainsKey(copy.Cut.Live.Id))
                _checks.Remove(copy.Key);
            else
                _checks[copy.Key] = (copy.Cut.Live.LeaderEpoch, cut.Time);
        }

        return cut with
        {
            Topics = [.. cut.Topics.Select(Mark)],
        };

        TopicCut Mark(TopicCut topic) =>
            topic with
            {
                Partitions = [.. topic.Partitions.Select(old => marked.GetValueOrDefault(old.Live.Id, old))],
            };
    }

    private static IEnumerable<Copy> FindCopies(ClusterCut cut, Checkpoint? previous) =>
        from topic in cut.Topics
        join known in previous?.Topics ?? [] on TopicIds.Format(topic.Live.Id) equals known.Id
        from pair in topic.Partitions.Zip(known.Partitions)
        where pair.First.Failure is null
        select new Copy(pair.First, pair.Second, topic.Configuration.IsCompacted);

    private IEnumerable<Copy> SelectDue(IEnumerable<Copy> copies)
    {
        long idleBytes = 0;
        foreach (var copy in copies.OrderBy(copy => _checks.GetValueOrDefault(copy.Key).Time))
        {
            var isIdle =
                copy.State.NextOffset == copy.Cut.HighWatermark
                && _checks.TryGetValue(copy.Key, out var check)
                && check.LeaderEpoch == copy.Cut.Live.LeaderEpoch;
            if (!isIdle || idleBytes < IdleBytesPerRound)
                yield return copy;
            if (isIdle)
                idleBytes += copy.State.LastBatch!.Length;
        }
    }

    /// <summary>
    /// A leader with an earlier epoch may only be cut off from the controller. The replica that replaced it then knows
    /// the later epoch, so the log was rolled back only if all replicas report an earlier one.
    /// </summary>
    private async Task<List<PartitionCut>> CompareEpochsAsync(List<Copy> copies, CancellationToken cancellationToken)
    {
        if (copies.Count == 0)
            return [];
        var request = MetadataMessage.WithTopicIds(copies.Select(copy => copy.Cut.Live.Id.Topic).ToHashSet());
        var views = new Dictionary<int, LiveCluster?>();
        foreach (var broker in (await client.DescribeAsync([], cancellationToken)).Brokers)
            views[broker.Id] = (await client.TrySendAsync(broker, request, cancellationToken)).Value;
        return [.. copies.Where(IsConfirmed).Select(copy => copy.Cut with { IsRolledBack = true })];

        bool IsConfirmed(Copy copy)
        {
            var live = copy.Cut.Live;
            var reports = live.ReplicaIds.Select(id => views.GetValueOrDefault(id)?.Find(live.TopicId, live.Id));
            return reports.All(reported => reported?.LeaderEpoch < copy.State.LeaderEpoch);
        }
    }

    /// <summary>A batch that retention or compaction has removed gives no result.</summary>
    private async Task<List<PartitionCut>> CompareBatchesAsync(List<Copy> copies, CancellationToken cancellationToken)
    {
        // Slow tiered storage must not keep the new, local records of a partition from being copied.
        var partitions = copies.Select(copy => copy.Cut.Live);
        var starts = await client.ListOffsetsAsync(partitions, OffsetKind.LocalLogStart, cancellationToken);
        var reads = copies.Where(copy => !IsRemote(copy)).ToDictionary(copy => copy.CreateRead());
        using var fetcher = new PartitionFetcher(client, time);
        fetcher.Limiter = maxBytesPerSecond is { } rate ? new ByteRateLimiter(rate, time) : null;
        await fetcher.ReadAsync(reads.Keys, SkipRecords, cancellationToken);

        var found = new List<PartitionCut>();
        foreach (var (read, copy) in reads)
        {
            if (read.IsTruncated || (read.LastBatch is { } batch && !copy.State.LastBatch!.Matches(batch)))
                found.Add(copy.Cut with { IsRolledBack = true });
            else if (read.Failure is not null)
                found.Add(new PartitionCut(copy.Cut.Live, 0, 0, 0, read.Failure));
        }

        return found;

        bool IsRemote(Copy copy) =>
            starts[copy.Cut.Live.Id] is { Failure: null } start && copy.State.NextOffset <= start.Value;
    }

    private static ValueTask SkipRecords(PartitionRead read, RecordCursor cursor)
    {
        while (cursor.MoveNextBatch())
            cursor.SkipBatch();
        return ValueTask.CompletedTask;
    }

    /// <summary>A partition in the cut, and its state in the last checkpoint.</summary>
    private sealed record Copy(PartitionCut Cut, PartitionState State, bool IsCompacted)
    {
        public (Guid, PartitionId) Key => (Cut.Live.TopicId, Cut.Live.Id);

        public bool HasEarlierEpoch => Cut.Live.LeaderEpoch < State.LeaderEpoch;

        public bool HasBatchToCompare =>
            !HasEarlierEpoch
            && State.LastBatch is not null
            && Cut.LogStart < State.NextOffset
            && State.NextOffset <= Cut.End;

        public PartitionRead CreateRead() =>
            new(Cut.Live, State.NextOffset - 1, State.NextOffset)
            {
                IsCompacted = IsCompacted,
                MaxBytes = State.LastBatch!.Length,
            };
    }
}
