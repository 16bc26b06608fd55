using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Queries.Sla;

namespace GitOpsKafka.Queries.Clusters;

/// <summary>One Kafka cluster. A null figure is unknown. Immutable.</summary>
/// <param name="Version">
/// The lowest version that a node runs, or the desired version if no node runs. Null for an external cluster.
/// </param>
/// <param name="Nodes">The controllers or ZooKeeper servers, and then the brokers.</param>
public sealed record ClusterDetails(
    string? Version,
    int DesiredBrokers,
    int ReadyBrokers,
    ImmutableArray<NodeRow> Nodes
)
{
    public ImmutableArray<DataSourceProblem> Problems { get; init; } = [];

    /// <summary>Null for a cluster that GitOpsKafka runs.</summary>
    public ExternalClusterFacts? External { get; init; }

    public bool UsesZooKeeper { get; init; }

    public string? MetadataVersion { get; init; }

    public string? ClusterId { get; init; }

    public bool HasAuthorizer { get; init; }

    public IReadOnlyList<ListenerStatus> Listeners { get; init; } = [];

    public PartitionSummary? Partitions { get; init; }

    /// <summary>The number of consumer groups.</summary>
    public int? Groups { get; init; }

    /// <summary>Null unless a change is in progress.</summary>
    public ClusterProgress? Progress { get; init; }

    /// <summary>Null if the cluster has no pools, no automatic actions and no disk forecast.</summary>
    public ClusterFacts? Facts { get; init; }

    /// <summary>Null if the cluster has no canary.</summary>
    public SlaSummary? Sla { get; init; }

    /// <summary>The name of the period that the charts show.</summary>
    public string Range { get; init; } = ChartRange.Default.Name;

    /// <summary>The latest changes of the cluster that started in or reach into that period, newest first.</summary>
    public ImmutableArray<ChangeMark> Changes { get; init; } = [];
}

/// <summary>How GitOpsKafka uses a cluster that someone else runs.</summary>
public sealed record ExternalClusterFacts(string BootstrapServers, ManagementMode Mode, KafkaProvider Provider);

/// <param name="Topics">The number of topics in Kafka, including internal and unmanaged topics.</param>
public sealed record PartitionSummary(int Topics, int Total, int UnderReplicated, int Offline);

/// <param name="Pod">The name of the pod, or the address of a broker of an external cluster.</param>
/// <param name="State">The state of the pod as in <c>status.nodes</c>, or <c>Missing</c>.</param>
/// <param name="Host">The Kubernetes node.</param>
/// <param name="Load">Null for a node that is not a broker, and if the partitions are unknown.</param>
public sealed record NodeRow(
    int Id,
    string Pod,
    string Role,
    string State,
    string? Version,
    string? Rack,
    string? Host,
    BrokerLoad? Load = null
)
{
    public bool IsBroker => Role is "broker" or "combined";

    public StatusLevel Level =>
        State switch
        {
            "Ready" => StatusLevel.Success,
            "NotReady" => StatusLevel.Error,
            _ => StatusLevel.Warning,
        };
}

/// <param name="Bytes">The size of all replicas; null if the broker did not report it.</param>
/// <param name="DiskPercent">The used part of the broker's fullest volume; null if it is unknown.</param>
public sealed record BrokerLoad(
    int Replicas,
    int Leaders,
    int OutOfSyncReplicas,
    long? Bytes,
    double? DiskPercent,
    int OfflineLogDirs
);

/// <summary>The period during which a worker applied a change.</summary>
/// <param name="To">Null while the change is open.</param>
/// <param name="Title">The subject of the commit, or the cause of a change that has no commit.</param>
public sealed record ChangeMark(string Id, DateTimeOffset From, DateTimeOffset? To, ChangeState State, string Title);
