using System.Net;
using System.Net.Sockets;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Clients.Kubernetes.Access;
using GitOpsKafka.Clients.Network;
using k8s.Exceptions;

namespace GitOpsKafka.Clients.PortForwarding;

/// <summary>
/// Connects to Services and pods through the API server, for a process that has only a kubeconfig. It replaces only the
/// TCP connection, so TLS and SASL run between the client and the pod, with the original host name. Thread-safe. See
/// decision 0041.
/// </summary>
public sealed class PortForwarder : IPortForwarder, IDisposable
{
    /// <summary>A name that resolves wherever cluster DNS is available.</summary>
    internal const string ApiServerHost = "kubernetes.default.svc";

    private readonly Lazy<KubernetesHttpApi> _kubernetes;
    private readonly PortForwardMode _mode;
    private readonly LocalDns _dns;
    private readonly ILogger _logger;
    private readonly PodSelector _pods = new();
    private readonly ConcurrentDictionary<string, bool> _reportedNamespaces = new(StringComparer.Ordinal);

    /// <param name="kubernetes">Called once, for the first connection that needs the API server.</param>
    internal PortForwarder(Func<KubernetesHttpApi> kubernetes, PortForwardMode mode, LocalDns dns, ILogger logger)
    {
        _kubernetes = new Lazy<KubernetesHttpApi>(kubernetes);
        _mode = mode;
        _dns = dns;
        _logger = logger;
        Relays = new LoopbackRelays(ConnectAsync, logger);
        Resolver = new LibrdkafkaResolver(this, logger);
    }

    /// <summary>
    /// The namespace in which short names such as <c>kafka</c> are resolved. If it is null, only names that contain
    /// <c>.svc</c> are forwarded.
    /// </summary>
    internal string? SearchNamespace { get; set; }

    internal LoopbackRelays Relays { get; }

    internal LibrdkafkaResolver Resolver { get; }

    /// <summary>Creates a forwarder, which sends no request until a connection needs it.</summary>
    /// <returns>Null if every connection is direct, which by default is the case in a pod.</returns>
    public static PortForwarder? Create(Func<KubernetesHttpApi> kubernetes, PortForwardMode mode, ILogger logger) =>
        IsEnabled(mode, ClientEnvironment.Current) ? new(kubernetes, mode, LocalDns.OfMachine(), logger) : null;

    public async Task<Stream?> TryConnectAsync(string host, int port, CancellationToken cancellationToken) =>
        await RouteAsync(host, cancellationToken) is { } service
            ? await ConnectAsync(service, port, cancellationToken)
            : null;

    public async ValueTask<Stream> ConnectHttpAsync(
        SocketsHttpConnectionContext context,
        CancellationToken cancellationToken
    )
    {
        var server = context.DnsEndPoint;
        if (await TryConnectAsync(server.Host, server.Port, cancellationToken) is { } forwarded)
            return forwarded;
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(server, cancellationToken);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    /// <summary>
    /// Checks that one of the servers is reached directly or can be forwarded. librdkafka would report a failure only
    /// as a timeout, without its cause.
    /// </summary>
    /// <param name="servers">A comma-separated list of <c>host:port</c>.</param>
    /// <exception cref="PortForwardException">Every server needs port forwarding, and it failed for each.</exception>
    public async Task CheckBootstrapServersAsync(string servers, CancellationToken cancellationToken)
    {
        var addresses = new Queue<(string Host, int Port)>(LibrdkafkaResolver.ParseServers(servers));
        while (addresses.TryDequeue(out var address))
        {
            try
            {
                await using var connection = await TryConnectAsync(address.Host, address.Port, cancellationToken);
                return;
            }
            catch (PortForwardException failure) when (addresses.Count > 0)
            {
                _logger.RouteFailed(address.Host, failure.Message);
            }
        }
    }

    /// <summary>Closes the loopback listeners and their connections.</summary>
    public void Dispose() => Relays.Dispose();

    internal static bool IsEnabled(PortForwardMode mode, ClientEnvironment environment) =>
        mode == PortForwardMode.Always || (mode == PortForwardMode.Auto && environment.InClusterServer is null);

    /// <summary>Returns whether the host can be a name in cluster DNS, judging only by its form.</summary>
    internal bool MayForward(string host) => ServiceHost.Parse(host) is not null || ExpandShortName(host).Any();

    /// <summary>Returns the Service or pod to forward to, or null if the host is reached directly.</summary>
    /// <exception cref="PortForwardException">A short name could not be looked up in the API server.</exception>
    internal async Task<ServiceHost?> RouteAsync(string host, CancellationToken cancellationToken)
    {
        if (!MayForward(host) || await IsReachedDirectlyAsync(host, cancellationToken))
            return null;
        if (ServiceHost.Parse(host) is { } qualified)
            return qualified;
        foreach (var candidate in ExpandShortName(host))
        {
            if (await ExistsAsync(candidate, cancellationToken))
                return candidate;
        }

        return null;
    }

    private IEnumerable<ServiceHost> ExpandShortName(string host) =>
        SearchNamespace is { } @namespace ? ServiceHost.Expand(host, @namespace) : [];

    /// <summary>
    /// Checks the name itself for entries in a hosts file. Also checks the name of the API server, because cluster DNS
    /// does not resolve a Service that has not been created yet.
    /// </summary>
    private async Task<bool> IsReachedDirectlyAsync(string host, CancellationToken cancellationToken)
    {
        if (_mode == PortForwardMode.Always)
            return false;
        var resolved = await Task.WhenAll(
            _dns.ResolvesAsync(host, cancellationToken),
            _dns.ResolvesAsync(ApiServerHost, cancellationToken)
        );
        return resolved.Contains(true);
    }

    private async Task<bool> ExistsAsync(ServiceHost host, CancellationToken cancellationToken)
    {
        try
        {
            return await _kubernetes.Value.GetAsync(PodSelector.KeyOf(host), cancellationToken) is not null;
        }
        catch (KubernetesApiException failure) when (failure.Status == HttpStatusCode.Forbidden)
        {
            // A public name such as kafka.example.com also has the form POD.SERVICE.NAMESPACE.
            return false;
        }
        catch (KubernetesApiException failure)
        {
            throw Explain(host, failure);
        }
    }

    private async Task<Stream> ConnectAsync(ServiceHost host, int port, CancellationToken cancellationToken)
    {
        try
        {
            var kubernetes = _kubernetes.Value;
            var target = await _pods.SelectAsync(kubernetes, host, port, cancellationToken);
            return new PodStream(await kubernetes.ForwardPortAsync(target, cancellationToken), target);
        }
        catch (KubernetesApiException failure)
        {
            var explained = Explain(host, failure);
            if (explained.IsForbidden && _reportedNamespaces.TryAdd(host.Namespace, true))
                _logger.PortForwardForbidden(explained.Message);
            throw explained;
        }
        catch (KubeConfigException failure)
        {
            throw new PortForwardException(
                $"this machine cannot reach Service {host.Namespace}/{host.Service} without port forwarding, and the "
                    + $"kubeconfig cannot be loaded: {failure.Message}",
                failure
            );
        }
    }

    private static PortForwardException Explain(ServiceHost host, KubernetesApiException failure)
    {
        if (failure.Status != HttpStatusCode.Forbidden)
            return new PortForwardException($"port forwarding failed: {failure.Message}", failure);
        return new PortForwardException(
            $"port forwarding is forbidden: {failure.Message}; in the namespace {host.Namespace}, you need the RBAC "
                + "permissions to get and create pods/portforward, list pods and get services",
            failure
        )
        {
            IsForbidden = true,
        };
    }
}
