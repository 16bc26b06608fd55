namespace GitOpsKafka.Backup.Restore;

/// <summary>
/// Collects the groups of a restore from its checkpoints, and describes what the backup lacks of them. Not thread-safe.
/// </summary>
internal sealed class GroupSelection(RestoreSettings settings)
{
    private readonly SortedDictionary<string, (long Sequence, GroupState State)> _groups = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _unreadable = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _stale = new(StringComparer.Ordinal);
    private readonly List<string> _unstarted = [];

    /// <summary>Each group as the newest of the checkpoints has it, sorted by name.</summary>
    public List<GroupState> States => [.. _groups.Values.Select(group => group.State)];

    /// <summary>
    /// Returns the offsets to restore. Kafka stores no start offset before a share group's first acknowledgement. By
    /// default, the group would then start at the end of the restored partition and skip its unprocessed records.
    /// </summary>
    public static IEnumerable<GroupOffset> OffsetsOf(GroupState group)
    {
        var beginnings = group.Unstarted?.SelectMany(
            topic => topic.Value,
            (topic, partition) => new GroupOffset(topic.Key, partition, Offset: 0)
        );
        return group.Offsets.Concat(beginnings ?? []);
    }

    /// <param name="topics">The names of the topics that are restored from this checkpoint.</param>
    public void Add(Checkpoint checkpoint, IReadOnlySet<string> topics)
    {
        _unreadable.UnionWith((checkpoint.UnreadableGroups ?? []).Where(settings.Groups.Matches));
        foreach (var group in checkpoint.Groups.Where(group => IsSelected(group, topics)))
        {
            if (_groups.GetValueOrDefault(group.Name).Sequence < checkpoint.Sequence)
                _groups[group.Name] = (checkpoint.Sequence, group);
            if (group is { StaleSince: { } time, Offsets.Count: > 0 })
                _stale.Add($"{group.Name} ({time.UtcDateTime:s}Z)");
            _unstarted.AddRange(DescribeUnstarted(group, topics));
        }
    }

    public IEnumerable<string> ListWarnings()
    {
        if (_unreadable.Count > 0)
        {
            yield return "These groups are not restored, because Kafka did not let the backup read their offsets: "
                + $"{RestoreErrors.List(_unreadable)}. If they read the restored topics, set their offsets yourself.";
        }

        var known = _groups.Keys.Concat(_unreadable).ToList();
        foreach (var pattern in settings.Groups.Include.Where(pattern => pattern != "*"))
        {
            if (!known.Exists(name => NamePattern.Matches(pattern, name)))
                yield return $"No group of the restored topics matches {pattern}, so no offsets are set for it.";
        }

        if (_stale.Count > 0)
        {
            yield return "These groups were unavailable at the checkpoint, so they get earlier offsets and may repeat "
                + $"records: {RestoreErrors.List(_stale)}.";
        }

        if (States.FindAll(group => group.IsConfigurationUnreadable) is [_, ..] unconfigured)
        {
            yield return "The configuration of these groups is not restored, because Kafka did not let the backup "
                + $"read it: {RestoreErrors.List(unconfigured.Select(group => group.Name))}.";
        }

        foreach (var warning in _unstarted)
            yield return warning;
    }

    /// <summary>A group that has only a configuration belongs to no topic, so most partial restores omit it.</summary>
    private bool IsSelected(GroupState group, IReadOnlySet<string> topics)
    {
        if (!settings.Groups.Matches(group.Name))
            return false;
        return group.ListTopics().Any()
            ? group.ListTopics().Any(topics.Contains)
            : settings.Topics.Include is [] or ["*"] || settings.Groups.Include.Count > 0;
    }

    private static IEnumerable<string> DescribeUnstarted(GroupState group, IReadOnlySet<string> topics)
    {
        if (group.Unstarted is null || group.Configuration?.GetValueOrDefault("share.auto.offset.reset") == "earliest")
            yield break;
        var partitions = group
            .Unstarted.Where(topic => topics.Contains(topic.Key))
            .SelectMany(topic => topic.Value.Select(partition => $"{topic.Key}-{partition}"))
            .ToList();
        if (partitions.Count > 0)
        {
            yield return $"Share group {group.Name} had no start offset in {RestoreErrors.List(partitions)}, so it "
                + "starts at the first restored record there, which may be older than the group.";
        }
    }
}
