using GitOpsKafka.Core.Kinds.Clusters;

namespace GitOpsKafka.Core.Kinds.Connect.Rules;

/// <summary>Finds the Kafka cluster of a KafkaConnect, and the other KafkaConnects that use it. Thread-safe.</summary>
internal static class ConnectRelatedResources
{
    /// <summary>
    /// Returns the referenced KafkaCluster, or null if it is unknown or the workers use an external cluster.
    /// </summary>
    public static KafkaCluster? ClusterOf(this IRelatedResources related, KafkaConnect connect) =>
        connect.Spec.ClusterRef is { } reference ? related.FindSiblingCluster(connect, reference.Name) : null;

    /// <summary>Returns the other KafkaConnects in the namespace that are known to use the same cluster.</summary>
    public static IEnumerable<KafkaConnect> ConnectsOnSameCluster(
        this IRelatedResources related,
        KafkaConnect connect
    ) => related.ActiveSiblings(connect).Where(other => ShareCluster(connect, other));

    /// <summary>
    /// Returns whether two KafkaConnects are known to use the same cluster. They must be in the same namespace, where
    /// equal names identify one cluster. False is not conclusive, because a cluster can have many addresses.
    /// </summary>
    public static bool ShareCluster(KafkaConnect left, KafkaConnect right) =>
        ClusterIdentifiers(left).Intersect(ClusterIdentifiers(right), StringComparer.Ordinal).Any();

    /// <summary>Splits a comma-separated list of addresses.</summary>
    public static string[] SplitAddresses(string? bootstrapServers) =>
        bootstrapServers?.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries) ?? [];

    private static string[] ClusterIdentifiers(KafkaConnect connect) =>
        connect.Spec.ClusterRef is { } reference ? [reference.Name] : SplitAddresses(connect.Spec.BootstrapServers);
}
