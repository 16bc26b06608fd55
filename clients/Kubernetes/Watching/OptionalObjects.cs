namespace GitOpsKafka.Clients.Kubernetes.Watching;

/// <summary>Lists the objects of the <see cref="OptionalTypes"/> for readers that have no watch cache.</summary>
public static class OptionalObjects
{
    /// <summary>Adds the types that the observed Services need. A type that is unavailable stays unobserved.</summary>
    /// <param name="namespace">The namespace; null for all.</param>
    public static async Task<ObservedState> AddAsync(
        IKubernetesApi api,
        ObservedState observed,
        string? @namespace,
        string labelSelector,
        CancellationToken cancellationToken
    )
    {
        foreach (var type in OptionalTypes.NeededBy(observed.OfType(ResourceType.Services).Values))
        {
            try
            {
                var list = await api.ListAsync(type, @namespace, labelSelector, cancellationToken);
                observed = observed with
                {
                    Objects = observed.Objects.SetItem(type, list.Items.ToImmutableDictionary(route => route.Key)),
                };
            }
            catch (KubernetesApiException failure) when (failure.IsTypeUnavailable)
            {
                // The plan then creates the routes, and the worker reports why it cannot.
            }
        }

        return observed;
    }
}
