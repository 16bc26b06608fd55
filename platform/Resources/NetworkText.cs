using System.Net;
using System.Net.Sockets;

namespace GitOpsKafka.Platform.Resources;

/// <summary>A network in CIDR notation, as Kubernetes reads it in a NetworkPolicy: <c>10.0.0.0/8</c>, <c>2001:db8::/32</c>. Pure.</summary>
internal static class NetworkText
{
    public static bool IsLegal(string? text) => IsIPv4(text) || Parse(text) is not null;

    /// <summary>Null for what Kubernetes does not read: .NET also takes 10/8, octal numbers, brackets and zones.</summary>
    public static IPNetwork? Parse(string? text) =>
        IPNetwork.TryParse(text, out var network) && (network.BaseAddress.AddressFamily == AddressFamily.InterNetwork ? network.ToString() == text : text!.All(c => char.IsAsciiHexDigit(c) || c is ':' or '.' or '/'))
            ? network
            : null;

    /// <summary>As <see cref="Parse"/> has it of IPv4, but without an object and another text for each.</summary>
    private static bool IsIPv4(string? text)
    {
        var (address, number, digits, parts) = (0UL, 0U, 0, 0);
        foreach (var character in text ?? "")
        {
            // After a zero comes no other digit: some read that as octal.
            if (char.IsAsciiDigit(character) && (digits == 0 || number > 0) && number <= byte.MaxValue)
                (number, digits) = ((number * 10) + character - '0', digits + 1);
            else if (character == (parts == 3 ? '/' : '.') && parts < 4 && digits > 0 && number <= byte.MaxValue)
                (address, number, digits, parts) = ((address << 8) | number, 0, 0, parts + 1);
            else
                return false;
        }

        return parts == 4 && digits > 0 && number <= 32 && (uint)(address << (int)number) == 0;
    }
}
