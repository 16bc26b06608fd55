using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Status;

/// <summary>
/// Determines the inter-broker protocol version of a ZooKeeper-based cluster whose status does not record one yet. The
/// brokers use the default of their release, because no version has been configured. The status then keeps this value,
/// and only the finalization of an upgrade raises it.
/// </summary>
internal static class InitialProtocolVersion
{
    /// <summary>
    /// Returns the version. Returns null for a KRaft cluster, where Kafka reports it, and before any broker is ready,
    /// because the release can still be replaced by any other until then.
    /// </summary>
    public static string? Of(ClusterIdentity identity, ClusterNodes nodes)
    {
        if (!identity.UsesZooKeeper || nodes.Roles[^1].Ready == 0)
            return null;
        var versions = nodes.Nodes.Select(node => KafkaVersions.Find(node.Pod.Version)).OfType<KafkaVersion>();
        return versions.MinBy(version => version.MetadataLevel)?.MetadataVersion;
    }
}
