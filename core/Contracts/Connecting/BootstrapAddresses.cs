namespace GitOpsKafka.Core.Contracts.Connecting;

/// <summary>Parses a comma-separated list of <c>host:port</c> addresses. Pure.</summary>
public static class BootstrapAddresses
{
    /// <summary>Returns whether the list has at least one address, and each has a host and a port.</summary>
    public static bool IsValid(string servers) => Split(servers) is { Length: > 0 } all && all.All(IsAddress);

    /// <summary>Returns the list without spaces and empty entries.</summary>
    public static string Normalize(string servers) => string.Join(',', Split(servers));

    private static string[] Split(string servers) =>
        servers.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    private static bool IsAddress(string address)
    {
        var separator = address.LastIndexOf(':');
        if (separator <= 0)
            return false;
        var host = address[..separator];
        var isHost =
            host[0] == '['
                ? Uri.CheckHostName(host) == UriHostNameType.IPv6
                : host.All(character => char.IsAsciiLetterOrDigit(character) || character is '.' or '-' or '_');
        return isHost
            && ushort.TryParse(
                address.AsSpan(separator + 1),
                NumberStyles.None,
                CultureInfo.InvariantCulture,
                out var port
            )
            && port > 0;
    }
}
