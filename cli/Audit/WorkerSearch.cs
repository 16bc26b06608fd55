using System.Net;
using GitOpsKafka.Cli.Install;

namespace GitOpsKafka.Cli.Audit;

/// <summary>Finds the StatefulSet of the workers, whose configuration names the event topic.</summary>
internal static class WorkerSearch
{
    /// <param name="namespace">Null to search the default namespace, and then all namespaces.</param>
    /// <returns>Null if there is no installation.</returns>
    /// <exception cref="CommandException">
    /// There are several installations, or the user may not search for them.
    /// </exception>
    public static async Task<KubeObject?> FindAsync(
        IKubernetesApi kubernetes,
        string? @namespace,
        CancellationToken cancellationToken
    )
    {
        var workers = await ListAsync(kubernetes, @namespace ?? InstallConfig.DefaultNamespace, cancellationToken);
        if (workers.Count == 0 && @namespace is null)
            workers = await ListAsync(kubernetes, @namespace: null, cancellationToken);
        var namespaces = workers
            .Select(worker => worker.Key.Namespace)
            .Distinct()
            .Order(StringComparer.Ordinal)
            .ToList();
        if (namespaces.Count > 1)
        {
            throw new CommandException(
                $"GitOpsKafka is installed in the namespaces {string.Join(", ", namespaces)}; "
                    + "select one with --install-namespace"
            );
        }

        return workers.FirstOrDefault();
    }

    private static async Task<List<KubeObject>> ListAsync(
        IKubernetesApi kubernetes,
        string? @namespace,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var selector = InstallLabels.ComponentSelector(Component.Worker.Name);
            var list = await kubernetes.ListAsync(ResourceType.StatefulSets, @namespace, selector, cancellationToken);
            return [.. list.Items];
        }
        catch (KubernetesApiException failure) when (failure.Status == HttpStatusCode.Forbidden)
        {
            throw new CommandException(
                $"cannot find the installation: {failure.Message}; pass --install-namespace with a namespace in which "
                    + "you may list statefulsets, or pass --bootstrap-servers",
                failure
            );
        }
    }
}
