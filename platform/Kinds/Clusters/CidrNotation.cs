using System.Net;
using System.Net.Sockets;

namespace GitOpsKafka.Platform.Kinds.Clusters;

/// <summary>
/// Parses CIDR notation as Kubernetes does in a NetworkPolicy, such as <c>10.0.0.0/8</c> or <c>2001:db8::/32</c>. Pure.
/// </summary>
internal static class CidrNotation
{
    public static bool IsValid(string? text) => IsValidIPv4(text) || Parse(text) is not null;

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

    /// <summary>Accepts the same IPv4 networks as <see cref="Parse"/>, but does not allocate.</summary>
    private static bool IsValidIPv4(string? text)
    {
        var (address, number, digits, octets) = (0UL, 0U, 0, 0);
        foreach (var character in text ?? "")
        {
            // Reject leading zeros, because some parsers read such a number as octal.
            if (char.IsAsciiDigit(character) && (digits == 0 || number > 0) && number <= byte.MaxValue)
                (number, digits) = ((number * 10) + character - '0', digits + 1);
            else if (character == (octets == 3 ? '/' : '.') && octets < 4 && digits > 0 && number <= byte.MaxValue)
                (address, number, digits, octets) = ((address << 8) | number, 0, 0, octets + 1);
            else
                return false;
        }

        return octets == 4 && digits > 0 && number <= 32 && (uint)(address << (int)number) == 0;
    }
}
