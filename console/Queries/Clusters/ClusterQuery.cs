using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Security;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Groups;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Queries.KafkaState;
using GitOpsKafka.Queries.Resources;
using GitOpsKafka.Queries.Sla;

namespace GitOpsKafka.Queries.Clusters;

/// <summary>Describes one KafkaCluster or ExternalKafkaCluster. Thread-safe.</summary>
public sealed class ClusterQuery(
    LiveResources resources,
    KafkaStatePoller kafka,
    ConsumerGroups groups,
    SlaQuery sla,
    AuditIndex index,
    ResourceViewQuery views
)
{
    private const int MaxMarks = 50;

    /// <param name="request">
    /// The namespace and the name select the cluster, whatever its kind, and <c>range</c> is the period of the charts.
    /// </param>
    /// <returns>Null if the cluster does not exist or the viewer may not read it.</returns>
    public ResourceView<ClusterDetails>? Run(ViewRequest request)
    {
        var range = ChartRange.Of(request);
        var key = resources.ResolveCluster(request.Viewer, request.Resource(KafkaCluster.KindName));
        return views.Run<Resource, ClusterDetails>(request, (_, entry) => Describe(request.Viewer, entry, range), key);
    }

    /// <summary>Kafka reports only the brokers that are running, so an external cluster has no others.</summary>
    private static ClusterDetails DescribeExternal(ExternalKafkaCluster cluster, ClusterState state)
    {
        ImmutableArray<NodeRow> brokers =
        [
            .. from broker in state.Layout.Value?.Cluster.Brokers ?? []
            orderby broker.Id
            let row = new NodeRow(broker.Id, $"{broker.Host}:{broker.Port}", "broker", "Ready", null, null, null)
            select WithLoad(row, state),
        ];
        var count = brokers.IsEmpty ? cluster.Status?.Brokers ?? 0 : brokers.Length;
        return new ClusterDetails(Version: null, count, count, brokers)
        {
            ClusterId = cluster.Status?.ClusterId,
            External = new(cluster.Spec.Connection.BootstrapServers, cluster.Spec.Mode, cluster.Spec.Provider),
        };
    }

    private static ImmutableArray<NodeRow> NodesOf(KafkaCluster cluster, ClusterState state)
    {
        var nodes = (cluster.Status?.Nodes ?? [])
            .Select(node => new NodeRow(node.Id, node.Pod, node.Role, node.State, node.Version, node.Rack, node.Node))
            .ToList();
        var present = nodes.Where(node => node.IsBroker).Select(node => node.Id).ToList();
        foreach (var id in cluster.BrokerIds().Except(present))
            nodes.Add(new NodeRow(id, cluster.PodOf(id), "broker", "Missing", null, null, null));
        return
        [
            .. from node in nodes orderby node.IsBroker, node.Id select node.IsBroker ? WithLoad(node, state) : node,
        ];
    }

    private static NodeRow WithLoad(NodeRow broker, ClusterState state)
    {
        if (state.Layout.Value is not { } layout)
            return broker;
        var disk = state.Disks.Value?.Of(broker.Id);
        return broker with
        {
            Rack = broker.Rack ?? layout.Cluster.Brokers.FirstOrDefault(live => live.Id == broker.Id)?.Rack,
            Load = new BrokerLoad(
                layout.ReplicasOn(broker.Id),
                layout.LeadersOn(broker.Id),
                layout.OutOfSyncOn(broker.Id),
                disk?.Bytes,
                disk?.UsedRatio is { } used ? Math.Round(100 * used, 1) : null,
                disk?.OfflineLogDirs ?? 0
            ),
        };
    }

    private static ChangeMark MarkOf(ChangeItem change, DateTimeOffset startedAt)
    {
        var title = change.CommitSubject ?? (change.Cause == "drift" ? "Drift correction" : null);
        title ??= change.Reason is null ? null : $"Automatic action, because {change.Reason}";
        var fields = string.Join(", ", change.Fields.Take(2).Select(field => field.Path));
        title ??= fields.Length > 0 ? $"Change of {fields}" : "Change";
        return new ChangeMark(change.Id, startedAt, change.EndedAt, change.State, title);
    }

    private ClusterDetails Describe(Viewer viewer, ResourceEntry entry, ChartRange range)
    {
        var key = entry.Key;
        var state = kafka.Watch(viewer, key);
        var problem = kafka.ProblemOf(viewer, key, "Partitions and disks", state.Layout);
        ClusterDetails details;
        if (entry.Resource is KafkaCluster cluster)
        {
            details = DescribeManaged(viewer, cluster, entry, state);
            problem ??= kafka.ProblemOf(viewer, key, "Disks", state.Disks)
                ?? kafka.ProblemOf(viewer, key, "Reassignments", state.Reassignments);
        }
        else
        {
            // Managed services usually deny the requests for disks and reassignments, which is no fault.
            details = DescribeExternal((ExternalKafkaCluster)entry.Resource!, state);
        }

        var summary = sla.Summarize(viewer, key, range);
        return details with
        {
            Problems = problem is null ? [] : [problem],
            Partitions = state.Layout.Value is { } layout
                ? new PartitionSummary(layout.Topics, layout.Partitions, layout.UnderReplicated, layout.Offline)
                : null,
            Groups = groups.SnapshotOf(viewer, key) is { ObservedAt: not null } lag ? lag.Groups.Count : null,
            Sla = summary,
            Range = range.Name,
            Changes = summary is null ? [] : MarksSince(viewer, key, summary.Availability.From),
        };
    }

    private ClusterDetails DescribeManaged(Viewer viewer, KafkaCluster cluster, ResourceEntry entry, ClusterState state)
    {
        var pods = resources.Observe(entry.Key.Namespace, ResourceType.Pods, ResourceType.StatefulSets);
        var filter = new ChangeFilter { Resource = entry.Key, States = ChangeStates.Open };
        var running = index
            .Changes(viewer, filter, 0, MaxMarks)
            .Items.FirstOrDefault(change => change.StartedAt is not null);
        return new ClusterDetails(
            cluster.Status?.Version ?? cluster.Spec.Version,
            cluster.BrokerCount(),
            cluster.Status?.ReadyBrokers ?? 0,
            NodesOf(cluster, state)
        )
        {
            UsesZooKeeper = cluster.Spec.Zookeeper is not null,
            MetadataVersion = cluster.Status?.MetadataVersion,
            ClusterId = cluster.Status?.ClusterId,
            HasAuthorizer = cluster.Spec.Authorization is not null && !SecurityPhases.IsStillOpen(cluster),
            Listeners = cluster.Status?.Listeners ?? [],
            Facts = ClusterFacts.Of(entry.Live),
            Progress = ClusterProgressReader.Read(cluster, entry.Live, pods, state, running),
        };
    }

    private ImmutableArray<ChangeMark> MarksSince(Viewer viewer, ResourceKey cluster, DateTimeOffset start)
    {
        var changes = index.Changes(viewer, new ChangeFilter { Resource = cluster, From = start }, 0, MaxMarks).Items;
        return
        [
            .. changes
                .Where(change => change.StartedAt is not null && change.State != ChangeState.Unchanged)
                .Where(change => change.IsOpen || change.EndedAt is not null)
                .Select(change => MarkOf(change, change.StartedAt!.Value)),
        ];
    }
}
