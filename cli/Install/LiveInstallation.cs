using System.Net;

namespace GitOpsKafka.Cli.Install;

/// <summary>Reads the installation in one namespace, and the resources that it manages.</summary>
internal sealed class LiveInstallation(IKubernetesApi api, string installNamespace)
{
    public IKubernetesApi Api => api;

    public string Namespace => installNamespace;

    /// <summary>Returns the start of a kubectl command line for the namespace, for remedies.</summary>
    public string Kubectl => $"kubectl -n {installNamespace}";

    /// <summary>Returns the recorded values, or null if the CLI has not installed anything in the namespace.</summary>
    public async Task<InstallConfig?> FindConfigAsync(CancellationToken cancellationToken) =>
        await api.GetAsync(InstallConfig.KeyOf(installNamespace), cancellationToken) is { } configMap
            ? InstallConfig.FromConfigMap(configMap)
            : null;

    public Task<KubeObject?> FindNamespaceAsync(CancellationToken cancellationToken) =>
        api.GetAsync(new ObjectKey(ResourceType.Namespaces, "", installNamespace), cancellationToken);

    /// <summary>Returns the StatefulSets of the workers in one namespace, or in all if it is null.</summary>
    public async Task<ImmutableArray<KubeObject>> ListWorkersAsync(
        string? @namespace,
        CancellationToken cancellationToken
    )
    {
        var selector = InstallLabels.ComponentSelector(Component.Worker.Name);
        return (await api.ListAsync(ResourceType.StatefulSets, @namespace, selector, cancellationToken)).Items;
    }

    /// <summary>
    /// Returns the objects that the CLI installed, in apply order, without the CRDs and the namespace.
    /// </summary>
    public async Task<List<KubeObject>> ListOwnedAsync(CancellationToken cancellationToken)
    {
        var objects = new List<KubeObject>();
        foreach (var type in InstallTypes.Owned)
        {
            var scope = InstallTypes.NamespaceOf(type, installNamespace);
            var list = await api.ListAsync(type, scope, InstallLabels.Selector(installNamespace), cancellationToken);
            objects.AddRange(list.Items.Where(InstallLabels.IsManagedByCli));
        }

        return objects;
    }

    public async Task<ImmutableArray<KubeObject>> ListPodsAsync(
        Component component,
        CancellationToken cancellationToken
    )
    {
        var selector = InstallLabels.ComponentSelector(component.Name);
        return (await api.ListAsync(ResourceType.Pods, installNamespace, selector, cancellationToken)).Items;
    }

    /// <summary>Returns the resources of all kinds, in apply order.</summary>
    /// <param name="namespace">Null for all namespaces.</param>
    public async Task<List<KubeObject>> ListResourcesAsync(
        string? @namespace,
        string? labelSelector,
        CancellationToken cancellationToken
    )
    {
        var resources = new List<KubeObject>();
        foreach (var kind in ResourceKinds.All)
            resources.AddRange(await ListAsync(kind.Type, @namespace, labelSelector, cancellationToken));
        return resources;
    }

    /// <summary>Returns the resources of one kind. There are none if its CRD is not installed.</summary>
    public async Task<ImmutableArray<KubeObject>> ListAsync(
        ResourceType type,
        string? @namespace,
        string? labelSelector,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return (await api.ListAsync(type, @namespace, labelSelector, cancellationToken)).Items;
        }
        catch (KubernetesApiException failure) when (failure.Status == HttpStatusCode.NotFound)
        {
            // An API server that is starting also responds with 404, so confirm that the CRD does not exist.
            var crd = await api.GetAsync(new ObjectKey(InstallTypes.Crds, "", type.ToString()), cancellationToken);
            if (crd is not null)
                throw;
            return [];
        }
    }
}
