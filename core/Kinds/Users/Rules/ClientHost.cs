using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;

namespace GitOpsKafka.Core.Kinds.Users.Rules;

/// <summary>
/// Formats a client address as brokers do. Brokers compare that text with the host of an ACL, so <c>::1</c> never
/// matches. Source: <c>StandardAuthorizerData.findResult</c> in Kafka, and java.net.InetAddress.getHostAddress.
/// </summary>
internal static class ClientHost
{
    /// <summary>
    /// Returns an IPv4 address such as <c>10.0.0.1</c>, or an IPv6 address as eight groups without leading zeros, such
    /// as <c>0:0:0:0:0:0:0:1</c>. Returns null if the host is not an IP address.
    /// </summary>
    public static string? Normalize(string host)
    {
        if (!IPAddress.TryParse(host, out var address))
            return null;
        var unmapped = address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;
        return unmapped.AddressFamily == AddressFamily.InterNetwork
            ? $"{unmapped}"
            : FormatIPv6(unmapped.GetAddressBytes());
    }

    private static string FormatIPv6(byte[] bytes) =>
        string.Join(
            ':',
            Enumerable.Range(0, 8).Select(group => $"{BinaryPrimitives.ReadUInt16BigEndian(bytes.AsSpan(2 * group)):x}")
        );
}
