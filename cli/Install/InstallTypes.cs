namespace GitOpsKafka.Cli.Install;

/// <summary>The Kubernetes types of which an installation consists.</summary>
internal static class InstallTypes
{
    private const string Rbac = "rbac.authorization.k8s.io";
    private const string Admission = "admissionregistration.k8s.io";

    public static ResourceType Crds { get; } =
        new("apiextensions.k8s.io", "v1", "customresourcedefinitions", "CustomResourceDefinition");

    public static ResourceType Deployments { get; } = new("apps", "v1", "deployments", "Deployment");

    public static ResourceType ClusterRoles { get; } = new(Rbac, "v1", "clusterroles", "ClusterRole");

    public static ResourceType ClusterRoleBindings { get; } =
        new(Rbac, "v1", "clusterrolebindings", "ClusterRoleBinding");

    public static ImmutableArray<ResourceType> Workloads { get; } = [Deployments, ResourceType.StatefulSets];

    public static ImmutableArray<ResourceType> WebhookConfigurations { get; } =
    [ResourceType.MutatingWebhookConfigurations, ResourceType.ValidatingWebhookConfigurations];

    /// <summary>
    /// The types whose objects an upgrade prunes and an uninstall deletes, in apply order. Keep a type in this list
    /// after its last object is removed from the manifests, so that an upgrade still prunes that object.
    /// </summary>
    public static ImmutableArray<ResourceType> Owned { get; } =
    [
        ResourceType.ConfigMaps,
        ResourceType.Secrets,
        ResourceType.ServiceAccounts,
        ClusterRoles,
        ClusterRoleBindings,
        new(Rbac, "v1", "roles", "Role"),
        new(Rbac, "v1", "rolebindings", "RoleBinding"),
        ResourceType.Services,
        ResourceType.PodDisruptionBudgets,
        ResourceType.NetworkPolicies,
        new(Admission, "v1", "validatingadmissionpolicies", "ValidatingAdmissionPolicy"),
        new(Admission, "v1", "validatingadmissionpolicybindings", "ValidatingAdmissionPolicyBinding"),
        .. WebhookConfigurations,
        .. Workloads,
    ];

    /// <summary>All types, in apply order.</summary>
    public static ImmutableArray<ResourceType> All { get; } = [Crds, ResourceType.Namespaces, .. Owned];

    /// <summary>Returns the namespace of the type's objects, which is empty if the type is cluster-scoped.</summary>
    public static string NamespaceOf(ResourceType type, string installNamespace)
    {
        var isClusterScoped =
            type == Crds
            || type == ResourceType.Namespaces
            || type == ClusterRoles
            || type == ClusterRoleBindings
            || type.Group == Admission;
        return isClusterScoped ? "" : installNamespace;
    }
}
