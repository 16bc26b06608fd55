using System.Globalization;
using System.Net;
using System.Net.Sockets;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// An in-process DNS server that responds to UDP queries for the names of a Kubernetes cluster. Thread-safe.
/// </summary>
internal sealed class ClusterDns : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly TempFolder _folder = new("dns");
    private readonly UdpClient _socket;
    private readonly Func<string, IEnumerable<IPAddress>> resolve;
    private readonly Task _running;

    /// <summary>Starts the server on port 53 of the address, which must belong to this machine.</summary>
    /// <param name="resolve">Returns the addresses of a lowercase name, or none if the name does not exist.</param>
    public ClusterDns(IPAddress address, Func<string, IEnumerable<IPAddress>> resolve)
    {
        this.resolve = resolve;
        _socket = new UdpClient(new IPEndPoint(address, 53));
        File.WriteAllText(
            ResolverFile,
            string.Create(
                CultureInfo.InvariantCulture,
                $"nameserver {address}\nsearch svc.cluster.local cluster.local\noptions ndots:5\n"
            )
        );
        _running = ServeAsync();
    }

    private string ResolverFile => _folder.File("resolv.conf");

    /// <summary>Wraps a command line so that it resolves names as a pod does. Requires root.</summary>
    public IReadOnlyList<string> WithClusterDns(IReadOnlyList<string> commandLine) =>
        [
            "unshare",
            "--mount",
            "--propagation",
            "private",
            "sh",
            "-ec",
            "mount --bind \"$1\" \"$(readlink -f /etc/resolv.conf)\"; shift; exec \"$@\"",
            "sh",
            ResolverFile,
            .. commandLine,
        ];

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        try
        {
            await _running;
        }
        catch (OperationCanceledException)
        {
            // The cancellation above stopped the server.
        }

        _socket.Dispose();
        _folder.Dispose();
        _stop.Dispose();
    }

    private async Task ServeAsync()
    {
        while (true)
        {
            var query = await _socket.ReceiveAsync(_stop.Token);
            if (DnsMessage.CreateResponse(query.Buffer, resolve) is { } response)
            {
                _ = await _socket.SendAsync(response, query.RemoteEndPoint, _stop.Token);
            }
        }
    }
}
