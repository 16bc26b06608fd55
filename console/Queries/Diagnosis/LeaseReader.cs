using System.Net;
using GitOpsKafka.Clients.Leases;
using GitOpsKafka.Queries.Sources;

namespace GitOpsKafka.Queries.Diagnosis;

/// <summary>Reads the Leases of the reconcilers and the workers. Thread-safe.</summary>
internal sealed class LeaseReader(IKubernetesApi api)
{
    /// <summary>Limits the requests if there are no Leases and many teams have a source.</summary>
    private const int MaxNamespaces = 5;

    /// <returns>Null if the user may not list the Leases of all namespaces.</returns>
    public async Task<List<KubeObject>?> ListAsync(CancellationToken cancellationToken)
    {
        try
        {
            return [.. (await api.ListAsync(ResourceType.Leases, null, Lease.Selector, cancellationToken)).Items];
        }
        catch (KubernetesApiException failure)
            when (failure.Status is HttpStatusCode.Forbidden or HttpStatusCode.NotFound)
        {
            return null;
        }
    }

    /// <summary>Searches the default namespace and the namespaces of the sources for an installation.</summary>
    /// <param name="applying">The sources that applied the resources in question, which are searched first.</param>
    /// <returns>The Leases, and the denial of a request if none was found.</returns>
    public async Task<(List<KubeObject> Leases, string? Denial)> FindAsync(
        IEnumerable<KubeObject> sources,
        IEnumerable<KubeObject> applying,
        CancellationToken cancellationToken
    )
    {
        var others = sources
            .OrderBy(source => source.Label(MetadataKeys.Cluster) != RepositoryConfigMap.ClusterLabel)
            .ThenBy(source => source.Key.Name != ResourceLocator.DefaultSourceName)
            .Select(source => source.Key.Namespace)
            .Prepend(ResourceLocator.InstallationNamespace);
        var candidates = applying
            .Select(source => source.Key.Namespace)
            .Distinct(StringComparer.Ordinal)
            .Take(MaxNamespaces - 1)
            .Concat(others)
            .Distinct(StringComparer.Ordinal);
        string? denial = null;
        foreach (var @namespace in candidates.Take(MaxNamespaces))
        {
            try
            {
                if (await GetAsync(@namespace, cancellationToken) is { Count: > 0 } leases)
                    return (leases, null);
            }
            catch (KubernetesApiException failure)
                when (failure.Status is HttpStatusCode.Forbidden or HttpStatusCode.NotFound)
            {
                // The demo does not serve Leases.
                denial ??= failure.Status == HttpStatusCode.Forbidden ? failure.Message : null;
            }
        }

        return ([], denial);
    }

    private async Task<List<KubeObject>> GetAsync(string @namespace, CancellationToken cancellationToken)
    {
        var leases = new List<KubeObject>();
        foreach (
            var name in new[]
            {
                ProcessFindings.ReconcilerLease,
                ProcessFindings.WorkerLease,
                Lease.FullSpoolName,
                Lease.RunName,
            }
        )
        {
            if (
                await api.GetAsync(new ObjectKey(ResourceType.Leases, @namespace, name), cancellationToken) is { } lease
            )
                leases.Add(lease);
        }

        return leases;
    }
}
