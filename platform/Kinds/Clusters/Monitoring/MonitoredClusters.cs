using System.Runtime.CompilerServices;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Clusters.Monitoring;

/// <summary>Finds the live resources of all kinds that describe a Kafka cluster. Pure and thread-safe.</summary>
public static class MonitoredClusters
{
    // A live object is immutable, so each one is parsed only once.
    private static readonly ConditionalWeakTable<KubeObject, StrongBox<IMonitoredCluster?>> Cache = [];

    /// <summary>The kinds whose resources implement <see cref="IMonitoredCluster"/>.</summary>
    public static IEnumerable<KindDefinition> Kinds => ResourceKinds.All.Where(Includes);

    public static bool Includes(KindDefinition kind) => kind.ClrType.IsAssignableTo(typeof(IMonitoredCluster));

    /// <summary>Returns the clusters that match their schema and are not being deleted.</summary>
    /// <exception cref="InvalidOperationException">One of the kinds was not observed.</exception>
    public static IEnumerable<(KubeObject Live, IMonitoredCluster Cluster)> Of(ObservedState observed) =>
        from kind in Kinds
        from live in observed.OfType(kind.Type).Values
        let cluster = TryRead(live)
        where cluster is not null && !live.IsTerminating
        select (live, cluster);

    /// <returns>Null if the resource does not match its schema.</returns>
    public static IMonitoredCluster? TryRead(KubeObject live) =>
        Cache.GetValue(live, static added => new StrongBox<IMonitoredCluster?>(Parse(added))).Value;

    private static IMonitoredCluster? Parse(KubeObject live) =>
        ResourceJson.TryRead(ResourceKinds.Get(live.Key.Type.Kind), live.Json, out _) as IMonitoredCluster;
}
