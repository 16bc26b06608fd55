namespace GitOpsKafka.Queries.Usage;

/// <summary>The use of one cluster by its teams. A null value is unknown, or does not apply. Immutable.</summary>
/// <param name="Problem">Why values are unknown; null if no request failed.</param>
/// <param name="Budgets">The storage budgets that apply to the visible teams.</param>
public sealed record ClusterUsage(
    ResourceKey Cluster,
    string? Problem,
    ImmutableArray<TeamUsage> Teams,
    ImmutableArray<BudgetUsage> Budgets,
    ImmutableArray<TopicUsage> Topics
);

/// <param name="Bytes">The size of all replicas of the team's topics.</param>
/// <param name="BudgetBytes">The team's own budget with the least room; null if it has none.</param>
/// <param name="ReservedBytes">What the team's topics reserve of that budget.</param>
/// <param name="UnusedTopics">The number of application topics that are known to be unused.</param>
public sealed record TeamUsage(
    string Team,
    int? Topics,
    int? Partitions,
    int? MaxPartitions,
    long? Bytes,
    long? ReservedBytes,
    long? BudgetBytes,
    double? RecordsPerSecond,
    int? UnusedTopics
);

/// <param name="Team">Null if all teams share the budget.</param>
public sealed record BudgetUsage(string Policy, string? Team, long ReservedBytes, long BudgetBytes);

/// <param name="Owner">The value of the owner label of the topic's resource.</param>
/// <param name="Type"><c>application</c>, <c>dead-letter</c> or <c>internal</c>.</param>
/// <param name="Activity"><c>in use</c>, <c>unused</c>, <c>missing</c> or <c>unknown</c>.</param>
public sealed record TopicUsage(
    string Topic,
    string Team,
    string? Owner,
    ResourceKey? Resource,
    string Type,
    int? Partitions,
    long? Bytes,
    double? RecordsPerSecond,
    string Activity
)
{
    public const string Application = "application";
    public const string Unused = "unused";

    /// <summary>The activity of a topic that has a resource, but that Kafka does not list.</summary>
    public const string Missing = "missing";
}

/// <summary>The parameters of a usage report. Immutable.</summary>
/// <param name="Idle">The time without writes and reads after which a topic is unused.</param>
/// <param name="Label">The label by which topics are grouped; null to group them by tenant.</param>
public sealed record UsageRequest(TimeSpan Idle, string? Label, DateTimeOffset Now);
