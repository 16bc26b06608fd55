using GitOpsKafka.Clients.Kafka.Calls;

namespace GitOpsKafka.Backup.Capture.Offsets;

/// <summary>
/// Derives the groups of a checkpoint from a cut. An offset that is temporarily unknown keeps its last value. The
/// consumers would repeat records after a restore, whereas without an offset they might skip them. Immutable.
/// </summary>
/// <param name="continued">The names of the topics that the previous checkpoint has with the same ID.</param>
internal sealed class GroupStates(Checkpoint? previous, ClusterCut cut, IReadOnlySet<string> continued)
{
    private readonly Dictionary<string, GroupState> _known = (previous?.Groups ?? []).ToDictionary(group => group.Name);

    private readonly Dictionary<string, int> _partitions = cut.Topics.ToDictionary(
        topic => topic.Live.Name,
        topic => topic.Partitions.Count
    );

    /// <summary>Returns the groups that use a selected topic or have a configuration.</summary>
    public IEnumerable<GroupState> Collect() =>
        cut
            .Groups.Offsets.Select(group => WithConfiguration(ToState(group.Key, group.Value)))
            .Where(group => group.ListTopics().Any() || group.Configuration is not null);

    private GroupState ToState(string name, List<CommittedOffset>? read)
    {
        var known = _known.GetValueOrDefault(name) ?? new GroupState(name, []);
        var earlier = known.Offsets.Where(offset => continued.Contains(offset.Topic));
        var staleSince = known.StaleSince ?? previous?.Time;
        if (read is null)
            return known with { Offsets = SelectAndSort(earlier), StaleSince = staleSince };

        var unknown = cut.Groups.ShareGroups.GetValueOrDefault(name)?.ToHashSet();
        var kept = new List<GroupOffset>();
        if (unknown is not null && known.Type == GroupKind.Share)
            kept.AddRange(earlier.Where(offset => unknown.Contains(new(offset.Topic, offset.Partition))));
        var unstarted = (unknown ?? [])
            .Select(partition => (partition.Topic, Partition: partition.Number))
            .Except(kept.Select(offset => (offset.Topic, offset.Partition)))
            .Where(entry => _partitions.ContainsKey(entry.Topic))
            .GroupBy(entry => entry.Topic, entry => entry.Partition)
            .ToDictionary(topic => topic.Key, IReadOnlyList<int> (topic) => [.. topic.Order()]);
        return new GroupState(name, SelectAndSort(read.Select(ToState).Concat(kept)))
        {
            Type = unknown is null ? GroupKind.Consumer : GroupKind.Share,
            Unstarted = unstarted.Count == 0 ? null : unstarted,
            StaleSince = kept.Count == 0 ? null : staleSince,
        };
    }

    private GroupState WithConfiguration(GroupState group)
    {
        var wasRequested = cut.Groups.Configurations.TryGetValue(group.Name, out var configuration);
        return group with
        {
            Configuration = configuration is { Count: > 0 } ? configuration : null,
            IsConfigurationUnreadable = wasRequested && configuration is null,
        };
    }

    private List<GroupOffset> SelectAndSort(IEnumerable<GroupOffset> offsets) =>
        [
            .. offsets
                .Where(offset => offset.Partition < _partitions.GetValueOrDefault(offset.Topic))
                .OrderBy(offset => offset.Topic, StringComparer.Ordinal)
                .ThenBy(offset => offset.Partition),
        ];

    private static GroupOffset ToState(CommittedOffset offset) =>
        new(offset.Partition.Topic, offset.Partition.Number, offset.Offset, offset.Metadata);
}
