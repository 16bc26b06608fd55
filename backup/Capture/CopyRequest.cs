using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Capture;

/// <summary>
/// The work of one shard in one round. It is the body of a request to <see cref="Route"/>. Immutable.
/// </summary>
/// <param name="BackupId">The ID in <c>format.json</c>, which proves that the shard uses the same store.</param>
/// <param name="Sequence">The checkpoint that will refer to the packs.</param>
/// <param name="Duration">The time after which the shard starts no further fetch.</param>
/// <param name="MaxBytesPerSecond">The shard's part of the rate limit. Null for no limit.</param>
internal sealed record CopyRequest(
    string BackupId,
    long Sequence,
    TimeSpan Duration,
    IReadOnlyList<CopyTask> Tasks,
    long? MaxBytesPerSecond = null
)
{
    public const string Route = "/v1/copy";
}

/// <summary>A range of offsets to append to a history. Immutable.</summary>
/// <param name="End">The offset after the last one to copy.</param>
/// <param name="LastEpoch">The leader epoch of the batch before <paramref name="From"/>. Null if unknown.</param>
/// <param name="IsPendingBase">Whether the history is a new base, which is copied after all other tasks.</param>
internal sealed record CopyTask(
    HistoryKey History,
    LivePartition Partition,
    RetentionClass RetentionClass,
    long From,
    long End,
    int? LastEpoch = null,
    bool IsPendingBase = false
)
{
    /// <summary>Divides tasks into at most the given number of lists with similar numbers of offsets.</summary>
    public static List<List<CopyTask>> Distribute(IReadOnlyList<CopyTask> tasks, int parts)
    {
        var lists = Enumerable.Range(0, Math.Min(parts, tasks.Count)).Select(_ => new List<CopyTask>()).ToList();
        var loads = new long[lists.Count];
        foreach (var task in tasks.OrderBy(task => task.IsPendingBase).ThenByDescending(task => task.End - task.From))
        {
            var lightest = Array.IndexOf(loads, loads.Min());
            lists[lightest].Add(task);
            loads[lightest] += task.End - task.From;
        }

        return lists;
    }
}
