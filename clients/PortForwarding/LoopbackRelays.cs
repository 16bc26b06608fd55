using System.Net;
using System.Net.Sockets;

namespace GitOpsKafka.Clients.PortForwarding;

/// <summary>
/// Gives each forwarded address a listener on 127.0.0.1, for a client that opens its own sockets. A listener belongs to
/// a name and not to a pod, so it stays valid when the pod is recreated. It serves only the sockets in
/// <see cref="Clients"/>, because any other local process would get the user's access to the pod. Thread-safe.
/// </summary>
/// <param name="connect">Opens the forwarded connection for each accepted connection.</param>
internal sealed class LoopbackRelays(Func<ServiceHost, int, CancellationToken, Task<Stream>> connect, ILogger logger)
    : IDisposable
{
    private readonly Lock _gate = new();
    private readonly Dictionary<(ServiceHost Host, int Port), TcpListener> _listeners = [];

    // Not disposed of, because a relay may end after this instance. It holds no timer or wait handle.
    private readonly CancellationTokenSource _stop = new();

    public OwnSockets Clients { get; } = new();

    /// <summary>Returns the local address that leads to the port, and starts its listener on first use.</summary>
    public IPEndPoint Listen(ServiceHost host, int port)
    {
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_stop.IsCancellationRequested, this);
            if (!_listeners.TryGetValue((host, port), out var listener))
            {
                listener = new TcpListener(IPAddress.Loopback, 0);
                listener.Start();
                _listeners[(host, port)] = listener;
                _ = AcceptAsync(listener, host, port);
            }

            return (IPEndPoint)listener.LocalEndpoint;
        }
    }

    public void Dispose()
    {
        _stop.Cancel();
        lock (_gate)
        {
            foreach (var listener in _listeners.Values)
                listener.Dispose();
            _listeners.Clear();
        }
    }

    private async Task AcceptAsync(TcpListener listener, ServiceHost host, int port)
    {
        try
        {
            while (true)
                _ = RelayAsync(await listener.AcceptSocketAsync(_stop.Token), host, port);
        }
        catch (Exception failure)
            when (failure is SocketException or OperationCanceledException or InvalidOperationException)
        {
            // The client resolves the name again when it reconnects, which starts a new listener.
            logger.RelayEnded(host.Service, port, failure.Message);
            lock (_gate)
                _listeners.Remove((host, port));
            listener.Dispose();
        }
    }

    /// <summary>Copies both directions until one ends. The client sees a failure as a closed connection.</summary>
    private async Task RelayAsync(Socket accepted, ServiceHost host, int port)
    {
        using var owner = accepted;
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(_stop.Token);
        try
        {
            if (!Clients.IsPeerOf(accepted))
            {
                logger.RelayEnded(host.Service, port, "the connection belongs to another process");
                return;
            }

            accepted.NoDelay = true;
            await using var local = new NetworkStream(accepted);
            await using var remote = await connect(host, port, ended.Token);
            Task[] directions = [local.CopyToAsync(remote, ended.Token), remote.CopyToAsync(local, ended.Token)];
            var first = await Task.WhenAny(directions);
            await ended.CancelAsync();
            await Task.WhenAll(directions).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await first;
        }
        catch (Exception failure)
            when (failure is IOException or SocketException or OperationCanceledException or ObjectDisposedException)
        {
            logger.RelayEnded(host.Service, port, failure.Message);
        }
    }
}
