using System.Net;
using System.Net.Sockets;

namespace GitOpsKafka.Tests.Unit.Clients.PortForwarding;

/// <summary>A TCP server on loopback that stands in for the process in a pod.</summary>
internal sealed class PodServer : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);

    public PodServer() => _listener.Start();

    public int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    public async Task<NetworkStream> AcceptAsync() =>
        new(await _listener.AcceptSocketAsync().WaitAsync(TimeSpan.FromMinutes(1)), ownsSocket: true);

    public void Dispose() => _listener.Dispose();
}
