using System.Runtime.CompilerServices;

namespace GitOpsKafka.Core.Kinds.Clusters.Monitoring;

/// <summary>Reads the live resources of all kinds that describe a Kafka cluster. Pure and thread-safe.</summary>
public static class MonitoredClusters
{
    // A live object is immutable, so each one is parsed only once.
    private static readonly ConditionalWeakTable<KubeObject, StrongBox<IMonitoredCluster?>> Cache = [];

    /// <summary>The kinds whose resources implement <see cref="IMonitoredCluster"/>.</summary>
    public static IEnumerable<KindDefinition> Kinds => ResourceKinds.All.Where(Includes);

    public static ImmutableArray<ResourceType> Types => [.. Kinds.Select(kind => kind.Type)];

    public static bool Includes(KindDefinition kind) => kind.ClrType.IsAssignableTo(typeof(IMonitoredCluster));

    /// <returns>Null if the resource does not match its schema.</returns>
    public static IMonitoredCluster? TryRead(KubeObject live) =>
        Cache.GetValue(live, static added => new StrongBox<IMonitoredCluster?>(Parse(added))).Value;

    private static IMonitoredCluster? Parse(KubeObject live) =>
        ResourceJson.TryRead(ResourceKinds.Get(live.Key.Type.Kind), live.Json, out _) as IMonitoredCluster;
}
