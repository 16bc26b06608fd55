using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Karapace.Rendering;

/// <summary>
/// Renders the Kubernetes objects that run Karapace for a SchemaRegistry or RestProxy. Pure: equal input produces equal
/// JSON.
/// </summary>
public static class KarapaceRenderer
{
    /// <summary>Returns the label selector for the objects that are rendered from the resource.</summary>
    /// <exception cref="ArgumentException">The resource is not a SchemaRegistry or a RestProxy.</exception>
    public static string SelectorOf(Resource resource) => $"{MetadataKeys.Cluster}={IdentityOf(resource).Label}";

    /// <summary>Returns the resources that must exist before this resource can be rendered.</summary>
    /// <inheritdoc cref="SelectorOf"/>
    public static ImmutableArray<ResourceKey> ReferencedBy(Resource resource) =>
        [.. KarapaceRelatedResources.ReferencedKeys(IdentityOf(resource))];

    /// <summary>Returns the URL at which clients inside Kubernetes reach the service.</summary>
    /// <inheritdoc cref="SelectorOf"/>
    public static Uri AddressOf(Resource resource) => new(IdentityOf(resource).Url);

    /// <summary>
    /// Returns the objects in apply order, with the StatefulSet last. Their types are all in
    /// <see cref="ClusterRenderer.Types"/>.
    /// </summary>
    /// <param name="listener">The listener through which the pods connect to Kafka.</param>
    internal static ImmutableArray<KubeObject> Render(
        KarapaceIdentity identity,
        KarapaceRelatedResources related,
        ListenerView listener
    ) =>
        [
            KarapaceNetworking.ClientService(identity),
            KarapaceNetworking.HeadlessService(identity),
            .. KarapaceNetworking.Ingress(identity),
            NetworkPolicy(identity),
            DisruptionBudgetRenderer.Render(identity.Metadata(identity.Name), identity.Selector, maxUnavailable: 1),
            KarapacePods.StatefulSet(identity, related, listener),
        ];

    private static KarapaceIdentity IdentityOf(Resource resource) =>
        KarapaceIdentity.Of(resource)
        ?? throw new ArgumentException($"{resource.Key} is not a SchemaRegistry or a RestProxy.", nameof(resource));

    /// <summary>Renders the NetworkPolicy, which opens the client port and the sidecar ports to all sources.</summary>
    private static KubeObject NetworkPolicy(KarapaceIdentity identity) =>
        NetworkPolicyRenderer.Render(
            identity.Metadata(identity.Name),
            identity.Selector,
            [
                NetworkPolicyRenderer.Rule(
                    NetworkPolicyRenderer.SidecarPorts(identity.Spec.Template).Prepend(identity.Port).Distinct()
                ),
            ]
        );
}
