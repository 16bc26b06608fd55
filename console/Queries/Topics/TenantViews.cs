using System.Runtime.CompilerServices;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Lag;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Clusters;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Queries.Topics;

/// <summary>Narrows what the console has read from a cluster to the scope of a tenant. Thread-safe.</summary>
internal static class TenantViews
{
    /// <summary>The text of a failure can name the topics and groups of other tenants.</summary>
    public const string HiddenFailure = "a request failed; the owner of the cluster can see why";

    /// <summary>A list of topics narrows the same snapshot once for each row.</summary>
    private static readonly ConditionalWeakTable<LagSnapshot, ConcurrentDictionary<string, LagSnapshot>> Snapshots = [];

    public static IEnumerable<ClusterScope> ScopesOf(this LiveResources resources, Viewer viewer) =>
        resources
            .ListClusters(Viewer.Unrestricted)
            .Select(entry => ClusterScope.Of(viewer, entry))
            .OfType<ClusterScope>();

    /// <summary>Returns the tenant's groups, with their lag in the topics that they may consume.</summary>
    public static LagSnapshot Narrow(this ClusterScope scope, LagSnapshot snapshot) =>
        scope.IsWhole
            ? snapshot
            : Snapshots
                .GetOrCreateValue(snapshot)
                .GetOrAdd(JsonSerializer.Serialize(scope.Tenants), _ => new LagSnapshot(
                    snapshot.ObservedAt,
                    snapshot
                        .Groups.Values.Where(group => scope.HasGroup(group.Id))
                        .Select(group => Narrow(scope, group)),
                    snapshot.Problem is null ? null : HiddenFailure,
                    snapshot.IsStale
                )
                {
                    Denied = [.. snapshot.Denied.Where(scope.HasGroup)],
                });

    private static GroupLag Narrow(ClusterScope scope, GroupLag group) =>
        new(
            group.Id,
            group.Protocol,
            group.State,
            group.Members,
            [.. group.Topics.Where(topic => scope.MayConsume(topic.Topic))],
            group.Problem is null ? null : HiddenFailure
        );
}
