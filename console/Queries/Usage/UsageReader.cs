using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Queries.Usage;

/// <summary>
/// Reads the <see cref="UsageFacts"/> of one cluster with a few requests to each broker. Not thread-safe.
/// </summary>
public sealed class UsageReader(IKafkaAdmin admin)
{
    private static readonly TimeSpan TrafficWindow = TimeSpan.FromHours(1);

    private string? _problem;

    /// <param name="idle">The time without writes and reads after which a topic is unused.</param>
    public async Task<UsageFacts> ReadAsync(TimeSpan idle, DateTimeOffset now, CancellationToken cancellationToken)
    {
        if (await TryAsync(() => admin.DescribeHealthAsync(hasQuorum: false, cancellationToken)) is not { } health)
            return new UsageFacts(null, _problem);

        var topics = health.Partitions.ToLookup(
            partition => partition.Topic,
            partition => partition.Partition,
            StringComparer.Ordinal
        );
        PartitionId[] ids =
        [
            .. health.Partitions.Select(partition => new PartitionId(partition.Topic, partition.Partition.Id)),
        ];
        var disks = await TryAsync(() => admin.DescribeLogDirsAsync(cancellationToken));
        var recent = await TryAsync(() => admin.FindOffsetsAsync(ids, now - TrafficWindow, cancellationToken));
        var sinceIdle = await TryAsync(() => admin.FindOffsetsAsync(ids, now - idle, cancellationToken));
        var ranges = await TryAsync(() => admin.ListOffsetsAsync(ids, cancellationToken));
        var readers = new Readers(
            await TryAsync(() => admin.DescribeGroupsAsync(new NameSelection(), cancellationToken))
        );
        var sizes = SizesOf(disks);

        var facts = topics.ToDictionary(
            topic => topic.Key,
            topic =>
            {
                var partitions = topic.Select(partition => new PartitionId(topic.Key, partition.Id)).ToList();
                var replicas =
                    from partition in topic
                    from broker in partition.Replicas
                    select sizes.GetValueOrDefault((broker, new PartitionId(topic.Key, partition.Id)));
                var rates = partitions.ConvertAll(partition =>
                    RateOf(ValueOf(ranges, partition), recent?.GetValueOrDefault(partition), now)
                );
                var writes = partitions.ConvertAll(partition =>
                    IsWritten(ValueOf(ranges, partition), sinceIdle?.GetValueOrDefault(partition))
                );
                return new TopicFacts(
                    partitions.Count,
                    replicas.Contains(null) ? null : replicas.Sum(),
                    rates.Contains(null) ? null : rates.Sum(),
                    writes.Contains(true) ? true
                        : writes.Contains(null) ? null
                        : false,
                    readers.Of(topic.Key)
                );
            }
        );
        return new UsageFacts(
            facts,
            _problem
                ?? readers.Problem
                ?? ReasonIn(disks?.Values)
                ?? ReasonIn(ranges?.Values)
                ?? ReasonIn(recent?.Values)
                ?? ReasonIn(sinceIdle?.Values)
        );
    }

    private static Dictionary<(int Broker, PartitionId Partition), long?> SizesOf(
        IReadOnlyDictionary<int, Observed<ImmutableArray<LogDirContents>>>? disks
    ) =>
        (
            from broker in disks ?? ImmutableDictionary<int, Observed<ImmutableArray<LogDirContents>>>.Empty
            from directory in (broker.Value as Observed<ImmutableArray<LogDirContents>>.Known)?.Value ?? []
            from replica in directory.Replicas
            group replica.Bytes by (broker.Key, replica.Partition)
        ).ToDictionary(copies => copies.Key, long? (copies) => copies.Sum());

    private static OffsetRange? ValueOf(
        IReadOnlyDictionary<PartitionId, Observed<OffsetRange>>? ranges,
        PartitionId partition
    ) => ranges?.GetValueOrDefault(partition) is Observed<OffsetRange>.Known known ? known.Value : null;

    private static string? ReasonIn<T>(IEnumerable<Observed<T>>? results) =>
        results?.OfType<Observed<T>.Unknown>().FirstOrDefault()?.Reason;

    private static double? RateOf(OffsetRange? range, Observed<TimedOffset?>? first, DateTimeOffset now)
    {
        if (range is not { } offsets || first is not Observed<TimedOffset?>.Known known)
            return null;
        if (known.Value is not { } record)
            return 0;

        // If retention has deleted the start of the window, only the time since the first remaining record counts.
        var window = record.Offset == offsets.Start && offsets.Start > 0 ? now - record.Timestamp : TrafficWindow;
        return (offsets.End - record.Offset) / Math.Max(window.TotalSeconds, 1);
    }

    /// <summary>An emptied partition does not show when its last record was written.</summary>
    private static bool? IsWritten(OffsetRange? range, Observed<TimedOffset?>? first)
    {
        if (range is not { } offsets || first is not Observed<TimedOffset?>.Known known)
            return null;
        if (known.Value is not null)
            return true;
        return offsets.End == 0 || offsets.Start < offsets.End ? false : null;
    }

    private async Task<T?> TryAsync<T>(Func<Task<T>> read)
        where T : class
    {
        try
        {
            return await read();
        }
        catch (ServerApiException failure)
        {
            _problem ??= failure.Message;
            return null;
        }
    }

    /// <summary>
    /// Kafka does not record when a group last read a topic, only whether it still has members or offsets.
    /// </summary>
    private sealed class Readers
    {
        private readonly HashSet<string> _active = new(StringComparer.Ordinal);
        private readonly HashSet<string> _stopped = new(StringComparer.Ordinal);
        private readonly bool _isComplete;

        public Readers(ConsumerGroupsView? view)
        {
            Problem = view?.Problem;
            _isComplete = view is { Problem: null, Denied.IsEmpty: true };
            foreach (var group in view?.Groups ?? [])
            {
                if (
                    group
                    is not {
                        Members: Observed<ImmutableArray<GroupMember>>.Known members,
                        Offsets: Observed<IReadOnlyDictionary<PartitionId, long>>.Known offsets
                    }
                )
                {
                    _isComplete = false;
                    continue;
                }
                _active.UnionWith(
                    members.Value.SelectMany(member => member.Partitions).Select(partition => partition.Topic)
                );
                _stopped.UnionWith(offsets.Value.Keys.Select(partition => partition.Topic));
            }

            foreach (var group in view?.ShareGroups ?? [])
            {
                if (group.Topics is Observed<ImmutableHashSet<string>>.Known topics)
                    _stopped.UnionWith(topics.Value);
                else
                    _isComplete = false;
            }
        }

        public string? Problem { get; }

        public bool? Of(string topic) =>
            _active.Contains(topic) ? true
            : _isComplete && !_stopped.Contains(topic) ? false
            : null;
    }
}
