using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Core.Kinds.Topics;

/// <summary>Describes who reads and writes a topic, for the message of a delayed deletion. Pure.</summary>
public static class TopicClients
{
    private const int MaxNames = 5;

    /// <summary>The age up to which a record shows that the topic has a producer.</summary>
    public static TimeSpan RecentWrites { get; } = TimeSpan.FromHours(1);

    /// <summary>A consumer that assigns its partitions itself and commits no offsets is invisible to Kafka.</summary>
    public static string DescribeReaders(string topic, ConsumerGroupsView view, ClientVisibility visibility)
    {
        var active = view.Groups.Where(group => HasMember(group, topic)).Select(group => group.Id).ToList();
        active.AddRange(
            from share in view.ShareGroups
            where
                share.Topics is Observed<ImmutableHashSet<string>>.Known { Value: var topics } && topics.Contains(topic)
            select share.Id
        );
        var inactive = view
            .Groups.Where(group => !HasMember(group, topic) && HasOffset(group, topic))
            .Select(group => group.Id)
            .ToLookup(visibility.ShowsGroup);
        var clauses = new List<string>();
        if (active.Count > 0)
            clauses.Add($"groups that read it: {Abridge(active.ToLookup(visibility.ShowsGroup))}");
        if (inactive.Count > 0)
            clauses.Add($"groups that have offsets but no member for it: {Abridge(inactive)}");
        if (!IsComplete(view))
            clauses.Add("some groups could not be checked");
        return clauses.Count == 0 ? "no consumer group reads it" : string.Join("; ", clauses);
    }

    /// <summary>Names the consumer groups of a whole cluster.</summary>
    public static string DescribeGroups(ConsumerGroupsView view)
    {
        List<string> names = [.. view.Groups.Select(group => group.Id), .. view.ShareGroups.Select(share => share.Id)];
        if (names.Count == 0)
            return IsComplete(view) ? "it has no consumer group" : "its groups could not be checked";
        return $"groups that read it: {Quote(names)}";
    }

    /// <summary>
    /// Kafka does not identify producers, so the result names the KafkaUsers whose ACLs allow writing.
    /// </summary>
    /// <param name="recent">The first record of each partition within <see cref="RecentWrites"/>.</param>
    public static string DescribeWriters(
        ResourceKey cluster,
        string topic,
        IEnumerable<Observed<TimedOffset?>> recent,
        ObservedState observed,
        ClientVisibility visibility
    )
    {
        var partitions = recent.ToList();
        if (!partitions.Exists(partition => partition is Observed<TimedOffset?>.Known { Value: not null }))
        {
            return partitions.Exists(partition => partition is Observed<TimedOffset?>.Unknown)
                ? "some partitions could not be checked for new records"
                : "it has no record from the last hour";
        }

        var users = (
            from live in observed.Objects.GetValueOrDefault(ResourceKinds.Users)?.Values ?? []
            let user = LiveRelatedResources.Read(live) as KafkaUser
            where user is not null && ResourceKinds.ParentOf(live) == cluster
            where user.Spec.Acls.Any(acl => AllowsWriting(acl, topic))
            select (Name: user.UserName, IsVisible: visibility.ShowsUser(user))
        ).ToLookup(entry => entry.IsVisible, entry => entry.Name);
        return "it has records from the last hour"
            + (users.Count == 0 ? "" : $"; users that may write to it: {Abridge(users)}");
    }

    private static bool AllowsWriting(Acl acl, string topic) =>
        acl is { Permission: AclPermission.Allow, Resource: { Type: AclResourceType.Topic, Name: { } name } }
        && acl.Operations.Any(operation => operation is AclOperation.Write or AclOperation.All)
        && (
            acl.Resource.PatternType == AclPatternType.Prefixed
                ? topic.StartsWith(name, StringComparison.Ordinal)
                : name == topic || name == "*"
        );

    private static bool HasMember(ConsumerGroupView group, string topic) =>
        group.Members is Observed<ImmutableArray<GroupMember>>.Known { Value: var members }
        && members.Any(member => member.Partitions.Any(partition => partition.Topic == topic));

    private static bool HasOffset(ConsumerGroupView group, string topic) =>
        group.Offsets is Observed<IReadOnlyDictionary<PartitionId, long>>.Known { Value: var offsets }
        && offsets.Keys.Any(partition => partition.Topic == topic);

    private static bool IsComplete(ConsumerGroupsView view) =>
        view is { Problem: null, Denied.IsEmpty: true }
        && view.ShareGroups.All(share => share.Topics is Observed<ImmutableHashSet<string>>.Known)
        && view.Groups.All(group =>
            group
                is {
                    Members: Observed<ImmutableArray<GroupMember>>.Known,
                    Offsets: Observed<IReadOnlyDictionary<PartitionId, long>>.Known
                }
        );

    /// <summary>Mentions hidden clients without their names, because the deletion affects them too.</summary>
    private static string Abridge(ILookup<bool, string> byVisibility)
    {
        const string Hidden = "at least one outside the grant of this namespace";
        if (!byVisibility.Contains(true))
            return Hidden;
        var visible = Quote([.. byVisibility[true]]);
        return byVisibility.Contains(false) ? $"{visible}, and {Hidden}" : visible;
    }

    /// <summary>A client chooses the ID of its group, so each name is quoted and shortened.</summary>
    private static string Quote(List<string> names) =>
        Print.List(names.Order(StringComparer.Ordinal).Select(name => Print.Value(name)), MaxNames);
}
