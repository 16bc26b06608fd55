using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters;

/// <summary>Adds the members of this module to the generic types.</summary>
public static class ClusterExtensions
{
    extension(ResourceKinds)
    {
        /// <summary>The resource type of KafkaCluster.</summary>
        public static ResourceType Clusters => ClusterKind.Instance.Type;
    }

    extension(ObservedState observed)
    {
        /// <summary>
        /// The broker configuration of each cluster that responded. A missing cluster is unknown, so its brokers are
        /// not reconfigured.
        /// </summary>
        public ImmutableDictionary<ResourceKey, ClusterSettingsView> Settings =>
            observed.ViewsOf<ClusterSettingsView>();

        /// <summary>
        /// The replica placement of each cluster that was queried. Only clusters whose replicas are being moved are
        /// queried. A missing cluster is unknown.
        /// </summary>
        public ImmutableDictionary<ResourceKey, KafkaPlacementView> Placements =>
            observed.ViewsOf<KafkaPlacementView>();
    }

    extension(IRelatedResources related)
    {
        /// <summary>The known clusters in all namespaces. The list may be incomplete.</summary>
        public IEnumerable<KafkaCluster> Clusters => related.InAllNamespaces<KafkaCluster>();

        public KafkaCluster? FindCluster(ResourceKey key) => related.Find(key) as KafkaCluster;
    }
}
