using GitOpsKafka.Platform.Kinds.Connectors;
using GitOpsKafka.Platform.Kinds.ExternalClusters;
using GitOpsKafka.Platform.Kinds.ExternalClusters.Planning;
using GitOpsKafka.Platform.Kinds.Schemas;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;
using GitOpsKafka.Platform.Tenancy;

namespace GitOpsKafka.Platform.Kinds.ExternalServices;

/// <summary>Adds the members of this module to the generic types, and answers what a service allows.</summary>
public static class ExternalServiceExtensions
{
    extension(ResourceKinds)
    {
        /// <summary>The resource type of ExternalSchemaRegistry.</summary>
        public static ResourceType ExternalRegistries => ExternalRegistryKind.Instance.Type;

        /// <summary>The resource type of ExternalKafkaConnect.</summary>
        public static ResourceType ExternalConnects => ExternalConnectKind.Instance.Type;
    }

    /// <summary>Returns whether the key belongs to an ExternalSchemaRegistry or an ExternalKafkaConnect.</summary>
    public static bool IsExternalService(this ResourceKey? key) =>
        key?.Kind is ExternalSchemaRegistry.KindName or ExternalKafkaConnect.KindName;

    /// <summary>Parses a live service. Returns null if it does not match the schema of its kind.</summary>
    public static ExternalService? ReadExternalService(this KubeObject live) =>
        LiveRelatedResources.Read(live) as ExternalService;

    /// <summary>Returns the live service, or null if it does not exist, is unreadable or was not observed.</summary>
    public static ExternalService? FindExternalService(this ObservedState observed, ResourceKey key) =>
        IsObserved(observed, key) ? observed.Find(ResourceKinds.ObjectOf(key))?.ReadExternalService() : null;

    /// <summary>Returns the part of the spec that both kinds have.</summary>
    public static ExternalServiceSpec CommonSpec(this ExternalService service) => service.Common;

    /// <summary>Returns whether <c>spec.ownership</c> covers the name of a Schema or KafkaConnector.</summary>
    public static bool Owns(this ExternalService service, Resource resource) =>
        service.CheckOwnership(resource) is null;

    /// <summary>Returns whether a Schema or KafkaConnector may manage its name, and so may learn about it.</summary>
    /// <param name="observed">Must contain the kind of the resource.</param>
    public static bool Admits(this ExternalService service, Resource resource, ObservedState observed) =>
        service.Owns(resource)
        && (
            !TenantAccess.IsTenantResource(resource) || TenantAccess.CheckOwnership(resource, service, observed) is null
        );

    /// <summary>
    /// Returns whether the deletion of a Schema or KafkaConnector may delete its object on the server. If the server
    /// has never matched the resource, the object belongs to someone else.
    /// </summary>
    public static bool MayDelete(this ExternalService service, Resource resource) =>
        service.AllowsDeletion()
        && service.Owns(resource)
        && resource is Schema { Status.Id: not null } or KafkaConnector { Status.State: not null };

    internal static ExternalServer ToServer(this ExternalService service) =>
        service is ExternalSchemaRegistry registry
            ? new(service.Key, "the registry", service.Common.Mode, registry.Status?.ObservedGeneration)
            : new(
                service.Key,
                "Kafka Connect",
                service.Common.Mode,
                ((ExternalKafkaConnect)service).Status?.ObservedGeneration
            );

    internal static bool AllowsDeletion(this ExternalService service) =>
        service.Common is { AllowDeletion: true, Mode: ManagementMode.Manage };

    /// <summary>
    /// Returns whether the deletion of a resource leaves its object on an external service. It returns false if the
    /// services were not observed, so the worker checks the service before it deletes the object.
    /// </summary>
    internal static bool IsKeptOnService(this Resource resource, ObservedState observed) =>
        resource.TryParentKey() is { } key
        && key.IsExternalService()
        && IsObserved(observed, key)
        && observed.FindExternalService(key)?.MayDelete(resource) != true;

    internal static BlockReason? CheckOwnership(this ExternalService service, Resource resource) =>
        service.Common.Ownership is not { } ownership || TenantGrant.Covers(ownership.Prefixes, NameOf(resource))
            ? null
            : new BlockReason(
                ExternalReasons.NotOwned,
                $"the name {Print.Value(NameOf(resource))} matches no prefix in spec.ownership.prefixes of "
                    + $"{resource.TryParentKey()}; add a prefix there, or remove this resource"
            );

    /// <summary>Returns the name that a Schema or KafkaConnector has on its server.</summary>
    internal static string NameOf(Resource resource) =>
        resource is Schema schema ? schema.SubjectName : ((KafkaConnector)resource).ConnectorName;

    private static bool IsObserved(ObservedState observed, ResourceKey key) =>
        observed.Objects.ContainsKey(ResourceKinds.Get(key.Kind).Type);
}
