using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Queries.Clusters;
using GitOpsKafka.Queries.Lists;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Queries.Topics;

/// <summary>The clusters of which a viewer may see all or a part. Immutable.</summary>
public sealed record ClusterList(PagedList<ClusterRow> Rows, DataSourceProblem? Problem);

/// <summary>One cluster. A null value is unknown, or hidden from a tenant. Immutable.</summary>
/// <param name="Topics">The number of its KafkaTopics that the viewer may read.</param>
/// <param name="Grants">The grants of the viewer's namespaces; empty if the viewer may read the whole cluster.</param>
public sealed record ClusterRow(
    ResourceKey Cluster,
    ResourceState? State,
    string? Version,
    int? Brokers,
    int Topics,
    ImmutableArray<Tenant> Grants
);

/// <summary>
/// Lists the clusters of both kinds, including those that only grant a namespace of the viewer. Thread-safe.
/// </summary>
public sealed class ClusterListQuery(LiveResources resources)
{
    public ClusterList Run(ViewRequest request)
    {
        var topics = resources.List(request.Viewer, KafkaTopic.KindName).ToLookup(entry => entry.Parent);
        var rows =
            from scope in resources.ScopesOf(request.Viewer)
            let entry = scope.Cluster
            where request.List.MatchesNamespace(entry.Key.Namespace) && request.List.MatchesSearch(entry.Key.Name)
            let visible = scope.IsWhole ? entry.Resource : null
            select new ClusterRow(
                entry.Key,
                scope.IsWhole ? entry.State : null,
                (visible as KafkaCluster)?.Status?.Version,
                (visible as KafkaCluster)?.Status?.ReadyBrokers ?? (visible as ExternalKafkaCluster)?.Status?.Brokers,
                topics[entry.Key].Count(),
                scope.IsWhole ? [] : scope.Tenants
            );
        return new ClusterList(request.List.PageOf([.. rows]), resources.ProblemOf(LiveClusters.KindNames));
    }
}
