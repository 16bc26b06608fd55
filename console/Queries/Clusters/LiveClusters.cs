using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Core.Kinds.Clusters.Monitoring;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Live;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Queries.Clusters;

/// <summary>Reads the clusters that GitOpsKafka runs together with the external ones. Thread-safe.</summary>
public static class LiveClusters
{
    public static IEnumerable<string> KindNames => MonitoredClusters.Kinds.Select(kind => kind.Name);

    /// <summary>Returns the clusters that the viewer may read, sorted by kind, namespace and name.</summary>
    public static IEnumerable<ResourceEntry> ListClusters(this LiveResources resources, Viewer viewer) =>
        KindNames.SelectMany(kind => resources.List(viewer, kind));

    /// <summary>
    /// Returns the key of the visible cluster that has the namespace and the name of a key, whatever its kind. If there
    /// is none, it returns that key.
    /// </summary>
    public static ResourceKey ResolveCluster(this LiveResources resources, Viewer viewer, ResourceKey key) =>
        KindNames
            .Select(kind => resources.Find(viewer, ResourceKey.Of(kind, key.Namespace, key.Name)))
            .FirstOrDefault(entry => entry is not null)
            ?.Key
        ?? key;

    /// <summary>Reports new data from Kafka to the viewers of a cluster and to those of its tenants.</summary>
    public static void PublishCluster(this LiveUpdates updates, ResourceEntry cluster)
    {
        updates.Publish(cluster.Key.Kind, cluster.Key.Namespace);
        if (cluster.Resource is not { } resource)
            return;

        var tenants = ((IMultiTenantKind)ResourceKinds.Of(resource)).TenantsOf(resource) ?? [];
        var kinds = ResourceKinds.All.Where(kind =>
            kind.Parent is { AcceptsNamespace: true } parent && parent.Kinds.Contains(cluster.Key.Kind)
        );
        foreach (var kind in kinds)
        {
            foreach (var @namespace in tenants.SelectMany(tenant => tenant.Namespaces))
                updates.Publish(kind.Name, @namespace);
        }
    }
}
