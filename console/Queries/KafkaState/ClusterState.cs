namespace GitOpsKafka.Queries.KafkaState;

/// <summary>What the console has read from one Kafka cluster. Each part can fail on its own. Immutable.</summary>
public sealed record ClusterState
{
    /// <summary>The state of a cluster that has not been polled yet.</summary>
    public static ClusterState Unknown { get; } = new();

    public Polled<PartitionLayout> Layout { get; init; } = new();

    public Polled<DiskUsage> Disks { get; init; } = new();

    /// <summary>The reassignments that are in progress.</summary>
    public Polled<IReadOnlyList<ReassignmentView>> Reassignments { get; init; } = new();

    /// <summary>The users by name, of which only the ACLs are reliable. <c>*</c> is the wildcard principal.</summary>
    public Polled<ImmutableSortedDictionary<string, UserView>> Users { get; init; } = new();

    /// <summary>The configuration of the topics that were viewed recently, by topic name.</summary>
    public Polled<ImmutableSortedDictionary<string, TopicView>> ViewedTopics { get; init; } = new();

    /// <summary>Returns a copy in which every part keeps its value and reports the failure.</summary>
    public ClusterState WithError(string error) =>
        new()
        {
            Layout = Layout with { Error = error },
            Disks = Disks with { Error = error },
            Reassignments = Reassignments with { Error = error },
            Users = Users with { Error = error },
            ViewedTopics = ViewedTopics with { Error = error },
        };
}
