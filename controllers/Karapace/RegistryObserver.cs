using System.Collections.Immutable;
using GitOpsKafka.Contracts;
using GitOpsKafka.Platform.Kinds.Clusters.Rendering;
using GitOpsKafka.Platform.Kinds.Karapace.Rendering;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Karapace;

/// <summary>
/// Observes schema registries and REST proxies directly from the servers. Thread-safe.
/// </summary>
internal sealed class RegistryObserver(IKubernetesApi kubernetes, IKafkaAdminProvider kafka)
{
    /// <summary>
    /// Adds the generated objects of a SchemaRegistry or RestProxy, and the resources that it references.
    /// </summary>
    public async Task<ObservedState> WithRelatedObjectsAsync(
        ObservedState observed,
        Resource resource,
        CancellationToken cancellationToken
    )
    {
        var referencedKeys = KarapaceRenderer.ReferencedBy(resource).Select(ResourceKinds.ObjectOf).ToList();
        var referenced = await Task.WhenAll(referencedKeys.Select(key => kubernetes.GetAsync(key, cancellationToken)));
        var generated = await Task.WhenAll(
            ClusterRenderer.Types.Select(type =>
                kubernetes.ListAsync(
                    type,
                    resource.Metadata.Namespace,
                    KarapaceRenderer.SelectorOf(resource),
                    cancellationToken
                )
            )
        );
        var found = referenced
            .OfType<KubeObject>()
            .Concat(generated.SelectMany(list => list.Items))
            .ToLookup(live => live.Key.Type);
        var types = referencedKeys.Select(key => key.Type).Concat(ClusterRenderer.Types);
        return observed with
        {
            Objects = observed.Objects.SetItems(
                types.Select(type => KeyValuePair.Create(type, found[type].ToImmutableDictionary(live => live.Key)))
            ),
        };
    }

    /// <summary>Adds the state of a registry.</summary>
    /// <exception cref="ServerApiException">The request to the registry failed.</exception>
    public async Task<ObservedState> WithRegistryAsync(
        ObservedState observed,
        ResourceKey registry,
        CancellationToken cancellationToken
    ) => observed.WithView(registry, await kafka.ForRegistry(registry).DescribeAsync([], cancellationToken));
}
