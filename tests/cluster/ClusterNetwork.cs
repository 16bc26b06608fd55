using System.Net;
using k8s;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// Lets processes on this machine resolve and reach the workloads of a cluster, as its pods do. Thread-safe.
/// </summary>
internal sealed class ClusterNetwork : IAsyncDisposable
{
    /// <summary>A DNS address that does not conflict with that of systemd-resolved, 127.0.0.53.</summary>
    private static readonly IPAddress LoopbackDnsAddress = IPAddress.Parse("127.0.67.53");

    private readonly Kubernetes _client;
    private readonly ClusterDns _dns;
    private readonly IAsyncDisposable[] _components;

    private ClusterNetwork(Kubernetes client, ClusterDns dns, params IAsyncDisposable[] components) =>
        (_client, _dns, _components) = (client, dns, components);

    /// <summary>Null unless the nodes run on this machine.</summary>
    public IngressController? Ingresses { get; private init; }

    /// <summary>Starts DNS and an ingress controller for a cluster whose nodes run on this machine.</summary>
    /// <param name="dnsAddress">The address of this machine at which pods expect their DNS server.</param>
    public static ClusterNetwork CreateLocal(IPAddress dnsAddress, string kubeconfigPath)
    {
        var client = CreateClient(kubeconfigPath);
        var resolver = new ServiceResolver(client);
        var ingresses = new IngressController(dnsAddress, client);
        return new ClusterNetwork(
            client,
            new ClusterDns(dnsAddress, name => [.. resolver.Resolve(name), .. ingresses.Resolve(name)]),
            ingresses,
            resolver
        )
        {
            Ingresses = ingresses,
        };
    }

    /// <summary>
    /// Connects to a cluster that runs anywhere. A Service name resolves to its pods, which are port-forwarded through
    /// the API server. This works because the product's Services use the same ports as their pods.
    /// </summary>
    public static ClusterNetwork CreatePortForwarded(string kubeconfigPath)
    {
        var client = CreateClient(kubeconfigPath);
        var resolver = new ServiceResolver(client);
        var forwarder = new PodPortForwarder(client);
        return new ClusterNetwork(
            client,
            new ClusterDns(LoopbackDnsAddress, name =>
                [.. resolver.ResolvePods(name).Select(endpoint => forwarder.Forward(endpoint.Pod, endpoint.Ports))]
            ),
            forwarder,
            resolver
        );
    }

    /// <inheritdoc cref="ClusterDns.WithClusterDns"/>
    public IReadOnlyList<string> WithClusterDns(IReadOnlyList<string> commandLine) => _dns.WithClusterDns(commandLine);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _dns.DisposeAsync();
        foreach (var component in _components)
        {
            await component.DisposeAsync();
        }

        _client.Dispose();
    }

    private static Kubernetes CreateClient(string kubeconfigPath) =>
        new(KubernetesClientConfiguration.BuildConfigFromConfigFile(kubeconfigPath));
}
