using GitOpsKafka.Backup.Capture.Offsets;
using GitOpsKafka.Clients.Kafka.Protocol.Users;

namespace GitOpsKafka.Backup.Capture;

/// <summary>
/// Derives the tasks of a round from the last checkpoint and a cut, and the next checkpoint from their outcomes. It
/// uses no clock and no I/O. Not thread-safe.
/// </summary>
internal sealed class RoundPlan
{
    /// <summary>
    /// Bounds the size of a checkpoint while retention overtakes many partitions. The oldest are dropped.
    /// </summary>
    private const int MaxGaps = 10_000;

    private readonly Checkpoint? _previous;
    private readonly RoundContext _round;
    private readonly List<(TopicCut Cut, List<PartitionPlan> Partitions)> _topics = [];

    /// <summary>The names of the topics that the last checkpoint has with the same ID.</summary>
    private readonly HashSet<string> _continued = new(StringComparer.Ordinal);

    /// <param name="previous">The last checkpoint, complete or not. Null if there is none.</param>
    /// <param name="retention">The retention period of the backup. Null if it keeps everything.</param>
    /// <param name="repairs">The histories that must be copied again. Null for none.</param>
    public RoundPlan(
        Checkpoint? previous,
        ClusterCut cut,
        TimeSpan? retention,
        IReadOnlySet<HistoryKey>? repairs = null
    )
    {
        _previous = previous;
        _round = new RoundContext((previous?.Sequence ?? 0) + 1, cut.Time, previous?.Time, retention)
        {
            Repairs = repairs,
            PreviousOffsets = (previous?.Groups ?? [])
                .SelectMany(group => group.Offsets)
                .ToLookup(offset => new PartitionId(offset.Topic, offset.Partition), offset => offset.Offset),
            IsProgressLost = previous is { IsComplete: false, Topics.Count: 0 },
        };
        Cut = cut;
        var known = (previous?.Topics ?? []).ToDictionary(topic => topic.Id, StringComparer.Ordinal);
        foreach (var topic in cut.Topics)
        {
            var states = known.GetValueOrDefault(TopicIds.Format(topic.Live.Id))?.Partitions;
            if (states is not null)
                _continued.Add(topic.Live.Name);
            var partitions = topic.Partitions.Select(
                (partition, index) =>
                    new PartitionPlan(
                        _round,
                        topic,
                        partition,
                        states?.ElementAtOrDefault(index),
                        isAdded: index >= states?.Count
                    )
            );
            _topics.Add((topic, [.. partitions]));
        }

        Tasks = [.. Partitions.SelectMany(partition => partition.GetTasks())];
    }

    public ClusterCut Cut { get; }

    public IReadOnlyList<CopyTask> Tasks { get; }

    public IEnumerable<PartitionPlan> Partitions => _topics.SelectMany(topic => topic.Partitions);

    /// <summary>The number of offsets that are in Kafka but not in the backup, in the available partitions.</summary>
    public long Lag => Partitions.Sum(plan => Math.Max(plan.Cut.HighWatermark - plan.State.NextOffset, 0));

    /// <summary>The gaps that this round found.</summary>
    public IEnumerable<BackupGap> NewGaps =>
        from plan in Partitions
        from gap in plan.Gaps
        select new BackupGap(plan.Cut.Live.Id.Topic, plan.Cut.Live.Id.Number, gap.From, gap.To, _round.Time);

    /// <summary>Applies the result of the tasks, and returns the checkpoint to store. Call it once.</summary>
    /// <param name="finishedAt">When the copying ended.</param>
    public Checkpoint Finish(CopyResult result, DateTimeOffset finishedAt)
    {
        var outcomes = result.Outcomes.ToDictionary(outcome => outcome.History);
        foreach (var partition in Partitions)
            partition.Finish(outcomes, finishedAt);
        return new Checkpoint
        {
            Time = Cut.Time,
            IsComplete = Partitions.All(partition => partition.AllowsRecoveryPoint),
            ClusterId = Cut.ClusterId,
            BatchesSince = _previous?.BatchesSince ?? _round.Sequence,
            Topics = [.. _topics.Select(topic => ToState(topic.Cut, topic.Partitions))],
            Groups = [.. new GroupStates(_previous, Cut, _continued).Collect()],
            UnreadableGroups = Cut.Groups.Unreadable.Count == 0 ? null : Cut.Groups.Unreadable,
            Acls = [.. (Cut.Acls ?? []).Select(ToState)],
            Quotas = [.. Cut.Quotas.Select(quota => new QuotaState(quota.Entity, quota.Limits))],
            Unreadable = Cut.Unreadable.Count == 0 ? null : Cut.Unreadable,
            Gaps = CollectGaps(),
            Packs = result.Packs,
        };
    }

    /// <summary>Returns the gaps within the retention period, oldest first. Adjacent gaps become one.</summary>
    private List<BackupGap> CollectGaps()
    {
        var retained = (_previous?.Gaps ?? []).Where(gap => _continued.Contains(gap.Topic) && !IsExpired(gap));
        var byEnd = new Dictionary<(string, int, long), BackupGap>();
        foreach (var gap in retained.Concat(NewGaps))
        {
            byEnd.Remove((gap.Topic, gap.Partition, gap.FromOffset), out var adjacent);
            var from = adjacent?.FromOffset ?? gap.FromOffset;
            byEnd[(gap.Topic, gap.Partition, gap.ToOffset)] = gap with { FromOffset = from };
        }

        return [.. byEnd.Values.OrderBy(gap => gap.DetectedAt).TakeLast(MaxGaps)];
    }

    private bool IsExpired(BackupGap gap) => _round.Time - gap.DetectedAt > _round.Retention;

    private static TopicState ToState(TopicCut topic, List<PartitionPlan> partitions) =>
        new()
        {
            Name = topic.Live.Name,
            Id = TopicIds.Format(topic.Live.Id),
            ReplicationFactor = topic.Live.ReplicationFactor,
            Configuration = topic.Configuration.Overrides,
            Defaults = topic.Configuration.Defaults,
            IsCompacted = topic.Configuration.IsCompacted,
            IsSchemaTopic = topic.IsSchemaTopic,
            Partitions = partitions.ConvertAll(partition => partition.State),
        };

    private static AclState ToState(LiveAcl acl) =>
        new(
            (sbyte)acl.ResourceType,
            acl.ResourceName,
            (sbyte)acl.PatternType,
            acl.Principal,
            acl.Host,
            (sbyte)acl.Operation,
            (sbyte)acl.Permission
        );
}
