using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;

namespace GitOpsKafka.Core.Rules.General;

/// <summary>Validates the addresses of a Service or an Ingress as the API server does.</summary>
internal static partial class ServiceCheck
{
    public static bool IsHostName(string name) => HostName().IsMatch(name);

    /// <param name="path">The path of the list.</param>
    public static IEnumerable<Finding> CheckSourceRanges(IReadOnlyList<string>? ranges, FieldPath path) =>
        from range in (ranges ?? []).Index()
        where !IsCidr(range.Item)
        select Finding.Invalid(
            path.Index(range.Index),
            Print.Value(range.Item ?? ""),
            "must be a CIDR block such as 10.0.0.0/8 or 2001:db8::/32"
        );

    /// <summary>Unlike in a NetworkPolicy, the address may have host bits set.</summary>
    private static bool IsCidr(string? text) =>
        text?.Split('/') is [var address, var length]
        && IPAddress.TryParse(address, out var parsed)
        && byte.TryParse(length, NumberStyles.None, CultureInfo.InvariantCulture, out var bits)
        && (
            parsed.AddressFamily == AddressFamily.InterNetwork
                ? bits <= 32 && parsed.ToString() == address
                : bits <= 128
        );

    [GeneratedRegex(
        @"^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\z",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex HostName();
}
