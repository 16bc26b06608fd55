using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Protocol.Groups;
using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Capture.Offsets;

/// <summary>
/// Moves the start offsets of share groups past their last acknowledgements. Kafka stores each acknowledgement with the
/// start offset from before it, so even an idle group would repeat its last records after a restore. If the state is
/// unavailable or denied, the stored start offset stays, which skips nothing. Not thread-safe.
/// </summary>
internal sealed class ShareAcknowledgements(
    ClusterClient client,
    LiveCluster cluster,
    NameSelection topics,
    TimeProvider time
)
{
    /// <summary>The first batch usually has a record that is in flight, which ends the read.</summary>
    private const int MaxFetchBytes = 64 << 10;

    /// <summary>How long all groups together may read records, and thereby delay the cut.</summary>
    private static readonly TimeSpan MaxReadTime = TimeSpan.FromSeconds(2);

    /// <summary>A broker that did not respond would delay each further request by the whole timeout.</summary>
    private readonly HashSet<BrokerView> _unreachable = [];
    private TimeSpan _readTime;

    /// <param name="skipsAborted">Whether the group has the isolation level <c>read_committed</c>.</param>
    public async Task<List<CommittedOffset>> AdvanceAsync(
        string group,
        List<CommittedOffset> starts,
        bool skipsAborted,
        CancellationToken cancellationToken
    )
    {
        var byKey = starts
            .Where(start => cluster.Topics.ContainsKey(start.Partition.Topic))
            .ToDictionary(start => $"{group}:{TopicIds.Format(TopicIdOf(start))}:{start.Partition.Number}");
        if (byKey.Count == 0)
            return [];
        var coordinators = await client.SendAnyAsync(
            GroupMessages.FindShareCoordinators(byKey.Keys),
            cancellationToken
        );
        var advanced = new List<CommittedOffset>();
        foreach (var (key, start) in byKey)
        {
            var state = await ReadAsync(coordinators.GetValueOrDefault(key).Value, group, start, cancellationToken);
            var next = start.Offset;
            if (state is { StartOffset: >= 0 })
            {
                next =
                    skipsAborted && topics.Matches(start.Partition.Topic)
                        ? await FindUnfinishedAsync(start, state, cancellationToken)
                        : state.SkipFinished(state.StartOffset);
            }

            advanced.Add(start with { Offset = next });
        }

        return advanced;
    }

    /// <summary>
    /// Returns the first offset that the group may still need. With <c>read_committed</c>, a broker archives aborted
    /// records only in its memory. In the stored state, they look like records that are in flight, so the log decides.
    /// </summary>
    private async Task<long> FindUnfinishedAsync(
        CommittedOffset start,
        ShareState state,
        CancellationToken cancellationToken
    )
    {
        var next = state.SkipFinished(state.StartOffset);
        var end = state.Finished.Select(range => range.To).DefaultIfEmpty().Max();
        if (next >= end || _readTime >= MaxReadTime)
            return next;
        if (cluster.Find(TopicIdOf(start), start.Partition) is not { Leader: not null } partition)
            return next;

        long? unfinished = null;
        var startedAt = time.GetTimestamp();
        var read = new PartitionRead(partition, next, end) { MaxBytes = MaxFetchBytes };
        using var fetcher = new PartitionFetcher(client, time) { ShouldStop = () => unfinished is not null };
        using var timeout = new CancellationTokenSource(MaxReadTime - _readTime, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        try
        {
            await fetcher.ReadAsync([read], Consume, linked.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // The group repeats the records after this offset, which skips nothing.
            return next;
        }
        finally
        {
            _readTime += time.GetElapsedTime(startedAt);
        }

        // The backup may still have records that Kafka has deleted.
        return read.Gaps.Count > 0 ? next : unfinished ?? read.Position;

        ValueTask Consume(PartitionRead _, RecordCursor cursor)
        {
            while (cursor.MoveNext())
            {
                if (unfinished is null && state.SkipFinished(cursor.Offset) == cursor.Offset)
                    unfinished = cursor.Offset;
            }

            return ValueTask.CompletedTask;
        }
    }

    private async Task<ShareState?> ReadAsync(
        BrokerView? coordinator,
        string group,
        CommittedOffset start,
        CancellationToken cancellationToken
    )
    {
        if (coordinator is null || _unreachable.Contains(coordinator))
            return null;
        var request = ShareStateMessage.Create(group, TopicIdOf(start), start);
        var result = await client.TrySendAsync(coordinator, request, cancellationToken);
        if (result.Failure?.ConnectionFailure is not null)
            _unreachable.Add(coordinator);
        return result.Failure is null ? result.Value : null;
    }

    private Guid TopicIdOf(CommittedOffset start) => cluster.Topics[start.Partition.Topic].Id;
}
