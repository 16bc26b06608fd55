namespace GitOpsKafka.Core.Lag;

/// <summary>The consumer groups of one cluster and their lag, after one poll. Immutable.</summary>
public sealed class LagSnapshot
{
    private readonly Lazy<ILookup<string, GroupLag>> _byTopic;

    public LagSnapshot(DateTimeOffset? observedAt, IEnumerable<GroupLag> groups, string? problem, bool isStale = false)
    {
        ObservedAt = observedAt;
        Groups = groups.ToImmutableSortedDictionary(group => group.Id, group => group, StringComparer.Ordinal);
        Problem = problem;
        IsStale = isStale;
        _byTopic = new(() =>
            Groups
                .Values.SelectMany(group => group.Topics.Select(topic => (topic.Topic, Group: group)))
                .ToLookup(pair => pair.Topic, pair => pair.Group, StringComparer.Ordinal)
        );
    }

    /// <summary>When the groups were read. Null if no poll has succeeded.</summary>
    public DateTimeOffset? ObservedAt { get; }

    /// <summary>The groups by id.</summary>
    public ImmutableSortedDictionary<string, GroupLag> Groups { get; }

    /// <summary>Why the last poll failed, or why groups may be missing. Null if the list is complete.</summary>
    public string? Problem { get; }

    /// <summary>Whether the last poll failed, so that the groups are those of an earlier poll.</summary>
    public bool IsStale { get; }

    /// <summary>The sorted IDs of the groups that are skipped because the principal may not describe them.</summary>
    public ImmutableArray<string> Denied { get; init; } = [];

    /// <summary>Returns the groups that consume a topic, sorted by id.</summary>
    public IEnumerable<GroupLag> GroupsOf(string topic) => _byTopic.Value[topic];
}
