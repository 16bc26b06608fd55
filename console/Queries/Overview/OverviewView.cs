using GitOpsKafka.Queries.History;
using GitOpsKafka.Queries.Lists;
using GitOpsKafka.Queries.Resources;
using GitOpsKafka.Queries.Sla;

namespace GitOpsKafka.Queries.Overview;

/// <summary>The state of everything that a viewer may read. Immutable.</summary>
/// <param name="Totals">A kind that the console cannot read has no entry.</param>
/// <param name="Clusters">Those that need attention come first.</param>
/// <param name="Sources">Those that need attention come first.</param>
/// <param name="Attention">The most urgent resources.</param>
/// <param name="OpenChanges">The changes in progress; null if the audit log is not available.</param>
public sealed record OverviewView(
    ImmutableArray<KindCount> Totals,
    PagedList<ClusterOverview> Clusters,
    PagedList<SourceOverview> Sources,
    Slice<AttentionItem> Attention,
    Slice<ChangeItem>? OpenChanges,
    ImmutableArray<CommitItem> RecentCommits,
    ImmutableArray<DataSourceProblem> Problems
)
{
    /// <summary>The number of resources whose state a start or a running change explains.</summary>
    public int InProgress { get; init; }

    /// <summary>The number of further clusters, of which the viewer sees only the part of a tenant.</summary>
    public int GrantedClusters { get; init; }
}

/// <param name="Version">The Kafka version that the nodes run; null until they report one.</param>
/// <param name="Topics">The number of KafkaTopics; null if the viewer or the console cannot read them.</param>
/// <param name="Attention">Null if the cluster needs none.</param>
/// <param name="Sla">Null if the cluster has no canary.</param>
/// <param name="Change">The change in progress, or else the last applied one; null if there is neither.</param>
public sealed record ClusterOverview(
    ResourceKey Resource,
    ResourceState State,
    string? Version,
    int ReadyBrokers,
    int Brokers,
    ImmutableArray<NodeOverview> Nodes,
    int? Topics,
    AttentionItem? Attention,
    SlaSummary? Sla,
    ChangeItem? Change
)
{
    /// <summary>Null for a cluster that GitOpsKafka runs. An external cluster has no nodes.</summary>
    public ManagementMode? ExternalMode { get; init; }
}

/// <param name="State">The state of the pod, such as <c>Ready</c>.</param>
public sealed record NodeOverview(string Pod, bool IsBroker, string? Rack, string State);

/// <param name="Url">Null for the repository in the reconciler's configuration.</param>
/// <param name="ActiveCommit">The latest valid commit; null if there is none.</param>
/// <param name="Resources">The number of managed resources that the viewer may read.</param>
public sealed record SourceOverview(
    ResourceKey Resource,
    ResourceState State,
    string? Url,
    string? Branch,
    string? ActiveCommit,
    int Resources
);
