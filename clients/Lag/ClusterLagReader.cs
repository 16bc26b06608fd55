using GitOpsKafka.Core.Lag;

namespace GitOpsKafka.Clients.Lag;

/// <summary>Reads the consumer lag of one cluster, one poll after another. Not thread-safe.</summary>
public sealed class ClusterLagReader(IKafkaGroups kafka, TimeProvider time)
{
    private static readonly TimeSpan RetentionRefreshInterval = TimeSpan.FromMinutes(5);

    private readonly RecordAges _ages = new(kafka);
    private IReadOnlyDictionary<string, RetentionLimits> _retention = ImmutableDictionary<
        string,
        RetentionLimits
    >.Empty;
    private HashSet<string> _retentionTopics = [];
    private long _retentionReadAt;
    private LagSnapshot? _previous;

    /// <summary>Polls once. If Kafka is unreachable, the result is the previous snapshot, marked as stale.</summary>
    public async Task<LagSnapshot> ReadAsync(LagSettings settings, CancellationToken cancellationToken)
    {
        try
        {
            _previous = await PollAsync(settings, cancellationToken);
            return _previous;
        }
        catch (ServerApiException failure)
        {
            return new LagSnapshot(
                _previous?.ObservedAt,
                _previous?.Groups.Values ?? [],
                failure.Message,
                isStale: true
            )
            {
                Denied = _previous?.Denied ?? [],
            };
        }
    }

    private async Task<LagSnapshot> PollAsync(LagSettings settings, CancellationToken cancellationToken)
    {
        // The commits are read before the end offsets. In the other order, a fast consumer would be beyond the end.
        var view = await kafka.DescribeGroupsAsync(settings.Groups, cancellationToken);
        var positions = view.Groups.Select(group => PositionsOf(group, settings)).ToList();
        var partitions = positions.SelectMany(group => group.Keys).ToHashSet();
        var offsets = await kafka.ListOffsetsAsync(partitions, cancellationToken);
        var now = time.GetUtcNow();

        var commits = positions
            .SelectMany(group => group)
            .Where(position => position.Value.Committed is not null)
            .Select(position => (position.Key, position.Value.Committed!.Value));
        await _ages.UpdateAsync(now, offsets, commits, isComplete: view.Problem is null, cancellationToken);
        await RefreshRetentionAsync([.. partitions.Select(partition => partition.Topic)], cancellationToken);

        var groups = view.Groups.Zip(positions, (group, position) => LagOf(group, position, offsets)).ToList();
        if (view.Problem is not null)
            groups.AddRange(UnlistedGroups(view, settings));
        return new LagSnapshot(now, groups, view.Problem) { Denied = view.Denied };
    }

    /// <summary>Returns the selected partitions for which a group has a committed offset or a member.</summary>
    private static Dictionary<PartitionId, Position> PositionsOf(ConsumerGroupView group, LagSettings settings)
    {
        var positions = new Dictionary<PartitionId, Position>();
        if (group.Offsets is not Observed<IReadOnlyDictionary<PartitionId, long>>.Known commits)
            return positions;
        foreach (var (partition, offset) in commits.Value.Where(commit => settings.Topics.Matches(commit.Key.Topic)))
            positions[partition] = new Position(offset, null);
        foreach (var member in MembersOf(group) ?? [])
        {
            foreach (var partition in member.Partitions.Where(partition => settings.Topics.Matches(partition.Topic)))
                positions[partition] = positions.GetValueOrDefault(partition) with { Member = member };
        }

        return positions;
    }

    private static ImmutableArray<GroupMember>? MembersOf(ConsumerGroupView group) =>
        (group.Members as Observed<ImmutableArray<GroupMember>>.Known)?.Value;

    private async Task RefreshRetentionAsync(HashSet<string> topics, CancellationToken cancellationToken)
    {
        if (topics.IsSubsetOf(_retentionTopics) && time.GetElapsedTime(_retentionReadAt) < RetentionRefreshInterval)
            return;
        _retention = await kafka.DescribeRetentionAsync(topics, cancellationToken);
        _retentionTopics = topics;
        _retentionReadAt = time.GetTimestamp();
    }

    private GroupLag LagOf(
        ConsumerGroupView group,
        Dictionary<PartitionId, Position> positions,
        IReadOnlyDictionary<PartitionId, Observed<OffsetRange>> offsets
    )
    {
        // Kafka keeps the commits for a deleted topic for a short time.
        var existing = positions.Keys.Where(offsets.ContainsKey);
        var topics = new List<TopicLag>();
        foreach (var topic in existing.GroupBy(partition => partition.Topic, StringComparer.Ordinal))
        {
            var partitions = topic
                .OrderBy(partition => partition.Number)
                .Select(partition => LagOf(partition, positions[partition], offsets[partition]));
            topics.Add(new TopicLag(topic.Key, [.. partitions], _retention.GetValueOrDefault(topic.Key)?.Age));
        }

        return new GroupLag(
            group.Id,
            group.Protocol,
            group.State,
            MembersOf(group)?.Sort((left, right) => string.CompareOrdinal(left.Id, right.Id)),
            [.. topics.OrderBy(topic => topic.Topic, StringComparer.Ordinal)],
            (group.Offsets as Observed<IReadOnlyDictionary<PartitionId, long>>.Unknown)?.Reason
        );
    }

    private PartitionLag LagOf(PartitionId partition, Position position, Observed<OffsetRange> offsets)
    {
        var range = (offsets as Observed<OffsetRange>.Known)?.Value;
        var seconds =
            range is not null && position.Committed is { } committed
                ? _ages.SecondsBehind(partition, committed, range)
                : null;
        return new PartitionLag(partition.Number, position.Committed, range, seconds, position.Member);
    }

    /// <summary>Returns the groups of the previous poll that an incomplete list lacks. They may still exist.</summary>
    private IEnumerable<GroupLag> UnlistedGroups(ConsumerGroupsView view, LagSettings settings)
    {
        var listed = view.Groups.Select(group => group.Id).Concat(view.Denied).ToHashSet(StringComparer.Ordinal);
        return (_previous?.Groups.Values ?? [])
            .Where(group => !listed.Contains(group.Id) && settings.Groups.Matches(group.Id))
            .Select(group => new GroupLag(group.Id, group.Protocol, GroupLag.UnknownState, null, [], view.Problem));
    }

    private readonly record struct Position(long? Committed, GroupMember? Member);
}
