namespace GitOpsKafka.Core.Objects;

/// <summary>
/// Identifies a resource type in the Kubernetes API by group, version, plural name and kind. Immutable.
/// </summary>
/// <param name="Group">The API group, which is empty for the core group.</param>
public sealed record ResourceType(string Group, string Version, string Plural, string Kind)
{
    public static ResourceType StatefulSets { get; } = new("apps", "v1", "statefulsets", "StatefulSet");

    public static ResourceType Services { get; } = new("", "v1", "services", "Service");

    public static ResourceType ConfigMaps { get; } = new("", "v1", "configmaps", "ConfigMap");

    public static ResourceType Secrets { get; } = new("", "v1", "secrets", "Secret");

    public static ResourceType Ingresses { get; } = new("networking.k8s.io", "v1", "ingresses", "Ingress");

    /// <summary>OpenShift's routes. See <see cref="OptionalTypes"/>.</summary>
    public static ResourceType Routes { get; } = new("route.openshift.io", "v1", "routes", "Route");

    /// <summary>The TLS routes of the Gateway API. See <see cref="OptionalTypes"/>.</summary>
    public static ResourceType TlsRoutes { get; } = new("gateway.networking.k8s.io", "v1", "tlsroutes", "TLSRoute");

    public static ResourceType NetworkPolicies { get; } =
        new("networking.k8s.io", "v1", "networkpolicies", "NetworkPolicy");

    public static ResourceType ServiceAccounts { get; } = new("", "v1", "serviceaccounts", "ServiceAccount");

    public static ResourceType PodDisruptionBudgets { get; } =
        new("policy", "v1", "poddisruptionbudgets", "PodDisruptionBudget");

    public static ResourceType Pods { get; } = new("", "v1", "pods", "Pod");

    public static ResourceType PersistentVolumeClaims { get; } =
        new("", "v1", "persistentvolumeclaims", "PersistentVolumeClaim");

    /// <summary>StorageClasses, which are cluster-scoped.</summary>
    public static ResourceType StorageClasses { get; } = new("storage.k8s.io", "v1", "storageclasses", "StorageClass");

    /// <summary>Kubernetes nodes, which are cluster-scoped.</summary>
    public static ResourceType Nodes { get; } = new("", "v1", "nodes", "Node");

    public static ResourceType PersistentVolumes { get; } = new("", "v1", "persistentvolumes", "PersistentVolume");

    public static ResourceType Namespaces { get; } = new("", "v1", "namespaces", "Namespace");

    public static ResourceType Events { get; } = new("", "v1", "events", "Event");

    public static ResourceType Leases { get; } = new("coordination.k8s.io", "v1", "leases", "Lease");

    /// <summary>
    /// The records of operations. They have their own group, so that no role for all GitOpsKafka kinds includes them.
    /// </summary>
    public static ResourceType KafkaOperations { get; } =
        new("operations.gitopskafka.io", "v1alpha1", "kafkaoperations", "KafkaOperation");

    /// <summary>Validating webhook configurations, which are cluster-scoped.</summary>
    public static ResourceType ValidatingWebhookConfigurations { get; } =
        new("admissionregistration.k8s.io", "v1", "validatingwebhookconfigurations", "ValidatingWebhookConfiguration");

    /// <summary>Mutating webhook configurations, which are cluster-scoped.</summary>
    public static ResourceType MutatingWebhookConfigurations { get; } =
        new("admissionregistration.k8s.io", "v1", "mutatingwebhookconfigurations", "MutatingWebhookConfiguration");

    /// <summary>The <c>apiVersion</c> of the type, such as <c>apps/v1</c>, or <c>v1</c> for the core group.</summary>
    public string ApiVersion => Group.Length == 0 ? Version : $"{Group}/{Version}";

    /// <summary>Returns the JSON of an object of this type that has only this metadata.</summary>
    public JsonObject NewObject(JsonObject metadata) =>
        new()
        {
            ["apiVersion"] = ApiVersion,
            ["kind"] = Kind,
            ["metadata"] = metadata,
        };

    public override string ToString() => Group.Length == 0 ? Plural : $"{Plural}.{Group}";

    /// <summary>Every lookup of an object hashes its type, and the kind alone tells the types apart.</summary>
    public override int GetHashCode() => Kind.GetHashCode(StringComparison.Ordinal);
}
