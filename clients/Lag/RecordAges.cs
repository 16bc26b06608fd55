using GitOpsKafka.Core.Lag;

namespace GitOpsKafka.Clients.Lag;

/// <summary>
/// Estimates the age of unread records from the end offsets of earlier polls. For a record from before the first poll,
/// it searches the partition by timestamp, so that a restart does not reset the lag in seconds. Not thread-safe.
/// </summary>
internal sealed class RecordAges(IKafkaGroups kafka)
{
    /// <summary>
    /// The ages at which a partition is searched, until a search reaches the oldest unread record. Each age costs one
    /// request per broker, regardless of the number of partitions.
    /// </summary>
    private static readonly TimeSpan[] SearchAges =
    [
        TimeSpan.FromSeconds(15),
        .. new[] { 1, 3, 10, 20, 40 }.Select(minutes => TimeSpan.FromMinutes(minutes)),
        .. new[] { 1.5, 3, 6, 12 }.Select(hours => TimeSpan.FromHours(hours)),
        .. new[] { 1, 2, 4, 7, 14, 30 }.Select(days => TimeSpan.FromDays(days)),
    ];

    private readonly Dictionary<PartitionId, OffsetHistory> _histories = [];
    private readonly HashSet<PartitionId> _failedSearches = [];

    /// <summary>Records the end offsets of a poll, and extends each history to its oldest unread record.</summary>
    /// <param name="isComplete">Whether all groups were listed. Otherwise, no history is discarded.</param>
    public async Task UpdateAsync(
        DateTimeOffset now,
        IReadOnlyDictionary<PartitionId, Observed<OffsetRange>> offsets,
        IEnumerable<(PartitionId Partition, long Offset)> commits,
        bool isComplete,
        CancellationToken cancellationToken
    )
    {
        var oldestUnread = new Dictionary<PartitionId, long>();
        foreach (var (partition, committed) in commits)
        {
            if (offsets.GetValueOrDefault(partition) is not Observed<OffsetRange>.Known { Value: var range })
                continue;
            if (oldestUnread.TryAdd(partition, range.End))
                AddSample(partition, now, range.End);
            oldestUnread[partition] = Math.Min(oldestUnread[partition], Math.Max(committed, range.Start));
        }

        await SearchAsync(now, oldestUnread, cancellationToken);
        if (!isComplete)
            return;
        foreach (var (partition, offset) in oldestUnread)
            _histories[partition].DiscardBefore(offset);
        foreach (var unused in _histories.Keys.Where(partition => !offsets.ContainsKey(partition)).ToList())
            _histories.Remove(unused);
    }

    /// <summary>Returns the age of the oldest unread record that still exists, or null if it is unknown.</summary>
    /// <param name="range">The offsets of the partition in the last update.</param>
    public double? SecondsBehind(PartitionId partition, long committed, OffsetRange range)
    {
        var history = _histories[partition];
        var offset = Math.Max(committed, range.Start);
        if (!history.Covers(offset) && _failedSearches.Contains(partition))
            return null;
        return Math.Round(history.AgeOf(offset).TotalSeconds, 3);
    }

    private void AddSample(PartitionId partition, DateTimeOffset now, long end)
    {
        if (_histories.TryGetValue(partition, out var history))
            history.Add(now, end);
        else
            _histories[partition] = new OffsetHistory(now, end);
    }

    private async Task SearchAsync(
        DateTimeOffset now,
        Dictionary<PartitionId, long> oldestUnread,
        CancellationToken cancellationToken
    )
    {
        _failedSearches.Clear();
        var pending = oldestUnread.Keys.ToList();
        foreach (var age in SearchAges)
        {
            pending.RemoveAll(id => _histories[id].Covers(oldestUnread[id]) || _failedSearches.Contains(id));
            var searched = now - age;
            var partitions = pending.FindAll(partition => searched < _histories[partition].Since);
            if (partitions.Count == 0)
                continue;

            var records = await kafka.FindOffsetsAsync(partitions, searched, cancellationToken);
            foreach (var partition in partitions)
            {
                if (records.GetValueOrDefault(partition) is Observed<TimedOffset?>.Known record)
                    _histories[partition].Prepend(searched, record.Value);
                else
                    _failedSearches.Add(partition);
            }
        }
    }
}
