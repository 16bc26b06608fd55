using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using k8s;
using k8s.Models;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// An ingress controller with TLS passthrough, like ingress-nginx with ssl-passthrough. It routes each connection to
/// the Service of the Ingress that has the requested SNI host. Thread-safe.
/// </summary>
internal sealed class IngressController : IAsyncDisposable
{
    private readonly ConcurrentDictionary<string, (string Namespace, V1IngressServiceBackend Service)> _backends = new(
        StringComparer.Ordinal
    );
    private readonly IPAddress _address;
    private readonly Kubernetes _client;
    private readonly ResourceWatcher<V1Ingress> _watcher;
    private readonly TcpServer _server;

    /// <summary>Starts the controller on port 443 of the address, which must belong to this machine.</summary>
    public IngressController(IPAddress address, Kubernetes client)
    {
        (_address, _client) = (address, client);
        _watcher = ResourceWatchers.ForIngresses(client, OnIngressChangedAsync);
        _server = new TcpServer(address, 443, RelayAsync);
    }

    /// <summary>Returns this controller's address if an Ingress has the host, and no address otherwise.</summary>
    public IEnumerable<IPAddress> Resolve(string host) => _backends.ContainsKey(host) ? [_address] : [];

    /// <summary>Serves a host that no Ingress has.</summary>
    public void Add(string host, string @namespace, string service, int port) =>
        _backends[host] = (
            @namespace,
            new V1IngressServiceBackend
            {
                Name = service,
                Port = new() { Number = port },
            }
        );

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        await _watcher.DisposeAsync();
    }

    private Task OnIngressChangedAsync(V1Ingress ingress, CancellationToken cancellationToken)
    {
        foreach (var rule in ingress.Spec.Rules)
        {
            _backends[rule.Host] = (ingress.Namespace(), rule.Http.Paths.Single().Backend.Service);
        }

        return Task.CompletedTask;
    }

    private async Task RelayAsync(NetworkStream clientStream, CancellationToken cancellationToken)
    {
        var hello = await ReadClientHelloAsync(clientStream, cancellationToken);
        if (TlsClientHello.ReadServerName(hello) is not { } host || !_backends.TryGetValue(host, out var backend))
        {
            return;
        }

        var service = await _client.CoreV1.ReadNamespacedServiceAsync(
            backend.Service.Name,
            backend.Namespace,
            cancellationToken: cancellationToken
        );
        using var server = new TcpClient();
        await server.ConnectAsync(service.Spec.ClusterIP, backend.Service.Port.Number!.Value, cancellationToken);
        var serverStream = server.GetStream();
        await serverStream.WriteAsync(hello, cancellationToken);
        await await Task.WhenAny(
            clientStream.CopyToAsync(serverStream, cancellationToken),
            serverStream.CopyToAsync(clientStream, cancellationToken)
        );
    }

    private static async Task<byte[]> ReadClientHelloAsync(NetworkStream stream, CancellationToken cancellationToken)
    {
        var header = new byte[TlsClientHello.RecordHeaderLength];
        await stream.ReadExactlyAsync(header, cancellationToken);
        var record = new byte[header.Length + TlsClientHello.ReadContentLength(header)];
        header.CopyTo(record, 0);
        await stream.ReadExactlyAsync(record.AsMemory(header.Length), cancellationToken);
        return record;
    }
}
