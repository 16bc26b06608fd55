namespace GitOpsKafka.Core.Kinds.Connectors;

/// <summary>Adds the members of this module to the generic types.</summary>
public static class KafkaConnectorExtensions
{
    extension(ResourceKinds)
    {
        /// <summary>The resource type of KafkaConnector.</summary>
        public static ResourceType Connectors => ConnectorKind.Instance.Type;
    }

    extension(ObservedState observed)
    {
        /// <summary>
        /// The connectors of each KafkaConnect whose workers responded, by name. A missing KafkaConnect is unknown,
        /// so only its KafkaConnector resources are planned.
        /// </summary>
        public ImmutableDictionary<ResourceKey, ImmutableSortedDictionary<string, ConnectorView>> Connectors =>
            observed.ViewsOf<ImmutableSortedDictionary<string, ConnectorView>>();
    }
}
