using System.Net;
using System.Net.Sockets;

namespace GitOpsKafka.Core.Kinds.Clusters.Listeners;

/// <summary>
/// Parses CIDR notation as Kubernetes does in a NetworkPolicy, such as <c>10.0.0.0/8</c> or <c>2001:db8::/32</c>. Pure.
/// </summary>
internal static class CidrNotation
{
    /// <summary>
    /// Returns the network, or null if Kubernetes would reject the text. .NET alone also accepts 10/8, octal numbers,
    /// brackets and zones.
    /// </summary>
    public static IPNetwork? Parse(string? text) =>
        IPNetwork.TryParse(text, out var network)
        && (
            network.BaseAddress.AddressFamily == AddressFamily.InterNetwork
                ? network.ToString() == text
                : text!.All(c => char.IsAsciiHexDigit(c) || c is ':' or '.' or '/')
        )
            ? network
            : null;
}
