using System.Net;
using System.Net.Sockets;

namespace GitOpsKafka.TestCluster;

/// <summary>Accepts TCP connections and passes each one to a handler, until it is disposed. Thread-safe.</summary>
public sealed class TcpServer : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly TcpListener _listener;
    private readonly Func<NetworkStream, CancellationToken, Task> _serve;
    private readonly Task _accepting;

    /// <summary>Starts the server on the address, which must belong to this machine.</summary>
    /// <param name="serve">Handles one connection, which is closed when the handler returns.</param>
    public TcpServer(IPAddress address, int port, Func<NetworkStream, CancellationToken, Task> serve)
    {
        _serve = serve;
        _listener = new TcpListener(address, port);
        _listener.Start();
        _accepting = AcceptAsync();
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _accepting;
        _listener.Dispose();
        _stop.Dispose();
    }

    private async Task AcceptAsync()
    {
        try
        {
            while (true)
            {
                _ = ServeAsync(await _listener.AcceptTcpClientAsync(_stop.Token));
            }
        }
        catch (OperationCanceledException)
        {
            // The server was disposed.
        }
    }

    private async Task ServeAsync(TcpClient client)
    {
        using (client)
        {
            try
            {
                await _serve(client.GetStream(), _stop.Token);
            }
            catch (Exception exception) when (ApiServerOutage.Explains(exception))
            {
                // One peer disconnected or was unreachable. The other peer notices when its connection closes.
            }
        }
    }
}
