using System.Net;
using System.Net.Sockets;
using GitOpsKafka.Clients.Kubernetes.Watching;

namespace GitOpsKafka.Clients.Http;

/// <summary>
/// Keeps the URL of an external service from leading to what only GitOpsKafka may reach: the metadata service of the
/// node, and the servers that it runs for other namespaces. The REST API of a KafkaConnect has no authentication, and
/// its NetworkPolicy admits GitOpsKafka. The check uses the resolved addresses, so no host name avoids it. Thread-safe.
/// </summary>
internal sealed class AddressGuard(WatchCaches caches)
{
    /// <summary>The link-local ranges, and the IPv6 range of the metadata services of AWS.</summary>
    private static readonly IPNetwork[] NodeRanges =
    [
        IPNetwork.Parse("169.254.0.0/16"),
        IPNetwork.Parse("fe80::/10"),
        IPNetwork.Parse("fd00:ec2::/32"),
    ];

    /// <summary>Opens a TCP connection for a resource in a namespace.</summary>
    /// <exception cref="ServerApiException">The host has an address that the namespace must not reach.</exception>
    public async ValueTask<Stream> ConnectAsync(
        string @namespace,
        DnsEndPoint server,
        CancellationToken cancellationToken
    )
    {
        await caches.WaitForSyncAsync(cancellationToken);
        var addresses = await Dns.GetHostAddressesAsync(server.Host, cancellationToken);
        var generated = new[] { ResourceType.Pods, ResourceType.Services }.SelectMany(type =>
            caches.Of(type).Snapshot.Values
        );
        if (
            addresses
                .Select(address => FindProblem(address, @namespace, generated))
                .OfType<string>()
                .FirstOrDefault() is
            { } problem
        )
            throw HttpFailures.Failure(ServiceReasons.AddressNotAllowed, problem);

        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(addresses, server.Port, cancellationToken);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    /// <summary>Returns why a namespace must not reach an address, or null if it may. Pure.</summary>
    /// <param name="generated">The pods and Services that GitOpsKafka runs.</param>
    public static string? FindProblem(IPAddress address, string @namespace, IEnumerable<KubeObject> generated)
    {
        var plain = address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : new IPAddress(address.GetAddressBytes());
        if (Array.Exists(NodeRanges, range => range.Contains(plain)))
            return "the host has a link-local address, which belongs to the node; use the address of the server";
        return generated.Any(live => live.Key.Namespace != @namespace && AddressesOf(live).Contains(plain))
            ? "the host is a server that GitOpsKafka runs for another namespace; use its exposed address"
            : null;
    }

    private static IEnumerable<IPAddress?> AddressesOf(KubeObject live) =>
        new[] { live.At("spec")?.Text("clusterIP"), live.Status.Text("podIP") }
            .Concat(live.At("spec", "clusterIPs").Items().Select(entry => entry.GetString()))
            .Concat(live.Status.Items("podIPs").Select(entry => entry.Text("ip")))
            .Select(text => IPAddress.TryParse(text, out var address) ? address : null);
}
