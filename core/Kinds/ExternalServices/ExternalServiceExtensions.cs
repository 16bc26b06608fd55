namespace GitOpsKafka.Core.Kinds.ExternalServices;

/// <summary>Adds the members of this module to the generic types.</summary>
public static class ExternalServiceExtensions
{
    extension(ResourceKinds)
    {
        /// <summary>The resource type of ExternalSchemaRegistry.</summary>
        public static ResourceType ExternalRegistries => ExternalRegistryKind.Instance.Type;

        /// <summary>The resource type of ExternalKafkaConnect.</summary>
        public static ResourceType ExternalConnects => ExternalConnectKind.Instance.Type;
    }

    /// <summary>Parses a live service. Returns null if it does not match the schema of its kind.</summary>
    public static ExternalService? ReadExternalService(this KubeObject live) =>
        LiveRelatedResources.Read(live) as ExternalService;

    /// <summary>Returns the live service, or null if it does not exist, is unreadable or was not observed.</summary>
    public static ExternalService? FindExternalService(this ObservedState observed, ResourceKey key) =>
        observed.ReadIfObserved(key) as ExternalService;

    /// <summary>Returns the part of the spec that both kinds have.</summary>
    public static ExternalServiceSpec CommonSpec(this ExternalService service) => service.Common;
}
