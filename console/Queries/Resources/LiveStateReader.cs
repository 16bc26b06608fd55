using GitOpsKafka.Clients.Kubernetes.Watching;

namespace GitOpsKafka.Queries.Resources;

/// <summary>
/// Reads once the live state that the reconciler watches: the GitOpsKafka resources in all namespaces, and the objects
/// that are generated for them.
/// </summary>
public static class LiveStateReader
{
    /// <exception cref="KubernetesApiException">
    /// A resource type could not be listed. No partial result is returned.
    /// </exception>
    public static async Task<ObservedState> ObserveAsync(IKubernetesApi api, CancellationToken cancellationToken)
    {
        var lists = WatchScope.All(@namespace: null).Select(scope => ListAsync(api, scope, cancellationToken));
        var observed = ObservedState.Unknown with
        {
            Objects = (await Task.WhenAll(lists)).ToImmutableDictionary(list => list.Type, list => list.Objects),
        };
        return await OptionalObjects.AddAsync(api, observed, @namespace: null, MetadataKeys.Cluster, cancellationToken);
    }

    private static async Task<(ResourceType Type, ImmutableDictionary<ObjectKey, KubeObject> Objects)> ListAsync(
        IKubernetesApi api,
        WatchScope scope,
        CancellationToken cancellationToken
    )
    {
        var list = await api.ListAsync(scope.Type, scope.Namespace, scope.LabelSelector, cancellationToken);
        return (scope.Type, list.Items.ToImmutableDictionary(item => item.Key));
    }
}
