using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;

namespace GitOpsKafka.Tests.Unit.Clients.Kafka.Protocol;

/// <summary>
/// A fake broker on a loopback port that responds with the bytes that the test supplies. Thread-safe.
/// </summary>
internal sealed class ScriptedBroker : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _stop = new();
    private readonly Func<short, short, string?> _respond;
    private readonly Task _serving;

    /// <summary>Starts the broker.</summary>
    /// <param name="respond">
    /// Maps an API key and version to the response without its size prefix, in hexadecimal. If it returns null, the
    /// broker does not respond. If it throws an <see cref="IOException"/>, the broker closes the connection.
    /// </param>
    public ScriptedBroker(int id, Func<short, short, string?> respond)
    {
        _respond = respond;
        _listener.Start();
        View = new BrokerView(id, "127.0.0.1", ((IPEndPoint)_listener.LocalEndpoint).Port, null);
        _serving = ServeAsync();
    }

    public BrokerView View { get; }

    /// <summary>The requests that the broker received, except ApiVersions.</summary>
    public List<(short Key, short Version)> Requests { get; } = [];

    /// <summary>The number of connections that the broker accepted.</summary>
    public int ConnectionCount { get; private set; }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        _listener.Dispose();
        await _serving;
    }

    /// <summary>Serves one connection at a time, so concurrent clients wait for each other.</summary>
    private async Task ServeAsync()
    {
        while (true)
        {
            try
            {
                using var connection = await _listener.AcceptTcpClientAsync(_stop.Token);
                ConnectionCount++;
                while (true)
                    await RespondAsync(connection.GetStream());
            }
            catch (IOException)
            {
                // The client disconnected.
            }
            catch (Exception) when (_stop.IsCancellationRequested)
            {
                return;
            }
        }
    }

    private async Task RespondAsync(NetworkStream stream)
    {
        var size = new byte[4];
        await stream.ReadExactlyAsync(size, _stop.Token);
        var request = new byte[BinaryPrimitives.ReadInt32BigEndian(size)];
        await stream.ReadExactlyAsync(request, _stop.Token);
        var (key, version) = (
            BinaryPrimitives.ReadInt16BigEndian(request),
            BinaryPrimitives.ReadInt16BigEndian(request.AsSpan(2))
        );
        if (key != 18)
            Requests.Add((key, version));
        if (_respond(key, version) is not { } hex)
            return;
        var response = Convert.FromHexString(hex.Replace(" ", "", StringComparison.Ordinal));
        BinaryPrimitives.WriteInt32BigEndian(size, response.Length);
        await stream.WriteAsync((byte[])[.. size, .. response], _stop.Token);
    }
}
