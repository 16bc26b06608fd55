using System.Net;

namespace GitOpsKafka.Clients.Network;

/// <summary>
/// Matches a server against NO_PROXY in the syntax of Go: <c>*</c>, CIDR ranges, IP addresses and domains, the last
/// two with an optional port. Malformed entries are ignored, and host names are not resolved.
/// See https://pkg.go.dev/golang.org/x/net/http/httpproxy#Config.
/// </summary>
public static class NoProxyList
{
    /// <param name="leadingDotMatchesDomain">Whether <c>.example.com</c> matches example.com itself.</param>
    public static bool Contains(string? list, Uri server, bool leadingDotMatchesDomain)
    {
        var entries = (list ?? "").Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        return Array.Exists(entries, entry => Matches(entry, server, leadingDotMatchesDomain));
    }

    private static bool Matches(string entry, Uri server, bool leadingDotMatchesDomain)
    {
        if (entry == "*")
            return true;
        var address = ParseAddress(server.IdnHost);
        if (entry.Split('/') is [var network, var prefix])
            return address is not null && IsInRange(address, network, prefix);
        var (host, port) = SplitPort(entry);
        if (port is not null && port != server.Port.ToString(CultureInfo.InvariantCulture))
            return false;
        if (address is not null)
            return address.Equals(ParseAddress(host));
        var domain = host.StartsWith("*.", StringComparison.Ordinal) ? host[2..] : host.TrimStart('.');
        if (domain.Length == 0)
            return false;
        var matchesDomain = domain.Length == host.Length || (leadingDotMatchesDomain && host[0] == '.');
        return Array.Exists([server.Host, server.IdnHost], name =>
            name.EndsWith("." + domain, StringComparison.OrdinalIgnoreCase)
            || (matchesDomain && name.Equals(domain, StringComparison.OrdinalIgnoreCase))
        );
    }

    private static (string Host, string? Port) SplitPort(string entry)
    {
        var colon = entry.LastIndexOf(':');
        var isBracketed = colon > 0 && entry[colon - 1] == ']';
        // Several colons without brackets are an IPv6 address.
        var hasPort = isBracketed || (colon >= 0 && colon == entry.IndexOf(':', StringComparison.Ordinal));
        return hasPort ? (entry[..colon].Trim('[', ']'), entry[(colon + 1)..]) : (entry.Trim('[', ']'), null);
    }

    // Go accepts a range with host bits, such as 10.96.0.1/12, and so does IPNetwork.
    private static bool IsInRange(IPAddress address, string network, string prefix) =>
        ParseAddress(network) is { } start
        && IPNetwork.TryParse($"{start}/{prefix}", out var range)
        && range.Contains(address);

    private static IPAddress? ParseAddress(string text)
    {
        // .NET also reads "10" and "10.1" as addresses.
        var isComplete = text.Contains(':', StringComparison.Ordinal) || text.AsSpan().Count('.') == 3;
        if (!isComplete || !IPAddress.TryParse(text, out var address))
            return null;
        return address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;
    }
}
