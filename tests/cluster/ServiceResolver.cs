using System.Collections.Concurrent;
using System.Net;
using k8s;
using k8s.Models;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// Resolves Service names as cluster DNS does, from data that watches keep up to date. Thread-safe. See
/// https://github.com/kubernetes/dns/blob/master/docs/specification.md.
/// </summary>
internal sealed class ServiceResolver : IAsyncDisposable
{
    private const string Domain = ".cluster.local";

    private readonly ConcurrentDictionary<string, V1Service> _services = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, V1Endpoints> _endpoints = new(StringComparer.Ordinal);
    private readonly ResourceWatcher<V1Service> _serviceWatcher;
    private readonly ResourceWatcher<V1Endpoints> _endpointsWatcher;

    /// <summary>Watches the API server until the resolver is disposed, and reconnects after a restart.</summary>
    public ServiceResolver(Kubernetes client)
    {
        _serviceWatcher = ResourceWatchers.ForServices(
            client,
            service => _services[Key(service)] = service,
            service => _services.TryRemove(Key(service), out _)
        );
        _endpointsWatcher = ResourceWatchers.ForEndpoints(
            client,
            endpoints => _endpoints[Key(endpoints)] = endpoints,
            endpoints => _endpoints.TryRemove(Key(endpoints), out _)
        );
    }

    /// <summary>
    /// Returns the addresses of the lowercase name <c>SERVICE.NAMESPACE.svc.cluster.local</c> or
    /// <c>POD.SERVICE.NAMESPACE.svc.cluster.local</c>, or none if the name does not exist.
    /// </summary>
    public IEnumerable<IPAddress> Resolve(string name) =>
        Parse(name) is not var (key, pod) || !_services.TryGetValue(key, out var service) ? []
        : service.Spec.ClusterIP is not "None" and { } clusterIp
            ? pod is null ? [IPAddress.Parse(clusterIp)]
                : []
        : GetEndpoints(key, pod).Select(endpoint => IPAddress.Parse(endpoint.Address.Ip));

    /// <summary>
    /// Returns the pods that serve a name, each with its ports. The name has the same form as for
    /// <see cref="Resolve"/>.
    /// </summary>
    public IEnumerable<(V1ObjectReference Pod, IEnumerable<int> Ports)> ResolvePods(string name) =>
        Parse(name) is not var (key, pod)
            ? []
            : GetEndpoints(key, pod)
                .Where(endpoint => endpoint.Address.TargetRef is not null)
                .Select(endpoint => (endpoint.Address.TargetRef, endpoint.Ports.Select(port => port.Port)));

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _serviceWatcher.DisposeAsync();
        await _endpointsWatcher.DisposeAsync();
    }

    private static (string Key, string? Pod)? Parse(string name) =>
        !name.EndsWith(Domain, StringComparison.Ordinal)
            ? null
            : name[..^Domain.Length].Split('.') switch
            {
                [var service, var @namespace, "svc"] => ($"{@namespace}/{service}", null),
                [var pod, var service, var @namespace, "svc"] => ($"{@namespace}/{service}", pod),
                _ => null,
            };

    private IEnumerable<(V1EndpointAddress Address, IList<Corev1EndpointPort> Ports)> GetEndpoints(
        string key,
        string? pod
    ) =>
        from subset in _endpoints.TryGetValue(key, out var endpoints) ? endpoints.Subsets ?? [] : []
        from address in subset.Addresses ?? []
        where pod is null || address.Hostname == pod
        select (address, subset.Ports ?? []);

    private static string Key(IMetadata<V1ObjectMeta> item) =>
        $"{item.Metadata.NamespaceProperty}/{item.Metadata.Name}";
}
