namespace GitOpsKafka.Clients.Network;

/// <summary>
/// Selects a proxy from HTTPS_PROXY, HTTP_PROXY, ALL_PROXY and NO_PROXY. The default of .NET is not used, because
/// it ignores CIDR ranges, ports and wildcards in NO_PROXY.
/// </summary>
public static class ProxyEnvironment
{
    /// <summary>Selects as kubectl does: uppercase variables come first, and loopback is never proxied.</summary>
    /// <returns>Null for a direct connection.</returns>
    public static ProxyServer? ForKubernetes(Uri server, Func<string, string?> variable)
    {
        string? Read(string name) => NonEmpty(variable(name)) ?? NonEmpty(variable(name.ToLowerInvariant()));

        if (server.IsLoopback || NoProxyList.Contains(Read("NO_PROXY"), server, leadingDotMatchesDomain: false))
            return null;
        return Select(server, Read);
    }

    /// <summary>
    /// Selects as Git does: lowercase variables come first, and <c>.example.com</c> also exempts example.com.
    /// </summary>
    /// <returns>Null for a direct connection.</returns>
    public static ProxyServer? ForGit(Uri server, Func<string, string?> variable)
    {
        string? Read(string name) => NonEmpty(variable(name.ToLowerInvariant())) ?? NonEmpty(variable(name));

        if (NoProxyList.Contains(Read("NO_PROXY"), server, leadingDotMatchesDomain: true))
            return null;
        return Select(server, Read);
    }

    private static ProxyServer? Select(Uri server, Func<string, string?> read)
    {
        var address = read(server.Scheme == Uri.UriSchemeHttps ? "HTTPS_PROXY" : "HTTP_PROXY") ?? read("ALL_PROXY");
        return address is null ? null : ProxyServer.TryParse(address);
    }

    private static string? NonEmpty(string? value) => string.IsNullOrWhiteSpace(value) ? null : value;
}
